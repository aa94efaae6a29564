/** Zooms the topology, and filters it by network. */
import {find} from './find.ts';

export function addPictureControls(section: HTMLElement): void {
	const picture = find(section, 'svg.topology', SVGSVGElement);
	const natural = picture.viewBox.baseVal.width;
	for (const button of section.querySelectorAll<HTMLElement>('[data-zoom]')) {
		button.addEventListener('click', () => {
			const wanted = picture.getBoundingClientRect().width * Number(button.dataset['zoom']);
			const width =
				wanted === 0
					? Math.min(natural, section.clientWidth)
					: Math.max(natural / 3, Math.min(natural * 4, wanted));
			picture.style.setProperty('--zoomed', `${width}px`);
		});
	}
	const filter = find(section, 'select', HTMLSelectElement);
	filter.addEventListener('change', () => {
		const {value} = filter;
		for (const part of picture.querySelectorAll<SVGElement>('[data-network]')) {
			part.classList.toggle('filtered-out', value !== '' && part.dataset['network'] !== value);
		}
	});
	find(section, '.zoom', HTMLElement).hidden = false;
}
