/**
 * Draws the network at one moment of a scenario: partitions as tints with a letter, nodes without quorum hatched, broken links
 * crossed out, and what each node believes. The replay's script changes the classes and words of this very drawing.
 */
import {memoize} from '../../core/memoize.ts';
import {isQuorate} from '../../engines/interface/beliefs.ts';
import {groupBy} from '../../core/group-by.ts';
import type {Network} from '../../model/network/network.types.ts';
import {type Markup, markup} from '../markup.ts';
import {
	beliefWords,
	isDark,
	type ReplayLinkState,
	type Moment,
	type NodeView,
	viewWords,
} from '../replay.ts';
import {roleWords} from '../picture/diagram.ts';
import {pictureOf} from '../picture/layout.ts';
import {middleOf} from '../picture/lines.ts';
import {
	busShape,
	groundShapes,
	labelShapes,
	letterShapes,
	lineShapes,
	nameShapes,
	outlineShapes,
	rectangle,
	riskShapes,
	textShape,
	textArea,
} from '../picture/shapes.ts';
import {px, shortenLabel, svg} from './svg.ts';
import {shapes} from './topology.ts';
import {hasState} from '../../outcome/disruptions.ts';

/** How a part looks now: its classes, the words in the drawing and those of the table. */
export type PartLook = {readonly classes: string; readonly word: string; readonly sentence: string};

const DARK: PartLook = {classes: 'dark', word: '', sentence: 'no link'};

const RESET: PartLook = {classes: 'down', word: 'reset', sentence: 'restarting after a reset'};

/** Tints repeat after this many partitions; the letters go on. */
const TINTS = 6;

/** Every part that can change, in the order of its number in the drawing: devices, cables, tunnels. */
export function looksOf(network: Network, moment: Moment): readonly PartLook[] {
	const members = network.cluster?.members ?? [];
	const {disruptions = []} = moment;
	const lookOf = hasState(disruptions, 'cluster', 'split-brain') ? splitLook : memberLook;
	return [
		...network.devices.map((device, index) => {
			const view = moment.nodes[members.findIndex(({device: id}) => id === device.id)];
			const power = moment.devices[index] ?? 'running';
			const {text: containers = '', trouble = ''} = moment.containers?.[index] ?? {};
			const look = hasState(disruptions, device.id, 'reset')
				? RESET
				: view === undefined || power === 'down'
					? hardwareLook(power, trouble === '' ? roleWords(network, device) : trouble)
					: lookOf(view);
			return containers === '' ? look : {...look, sentence: `${look.sentence}; ${containers}`};
		}),
		...moment.cables.map((state, index) =>
			isDark(network, moment, index) ? DARK : LINK_LOOKS[state],
		),
		...moment.tunnels.map(state => LINK_LOOKS[state]),
	];
}

/** Returns the look of a device that runs no corosync or has no power. */
function hardwareLook(power: Moment['devices'][number], kind: string): PartLook {
	const word = power === 'down' ? 'no power' : power;
	return power === 'running'
		? {classes: '', word: kind, sentence: word}
		: {classes: power, word, sentence: word};
}

const memberLook = memoize((view: NodeView): PartLook => {
	const letter = partitionLetter(view);
	const part = letter === '' ? '' : `${letter} · `;
	const sentence = part + viewWords(view);
	const belief = part + beliefWords(view);
	const word =
		view.members.length > 3 ? `${part}${wordOf(view)}, ${view.members.length} nodes` : belief;
	return {classes: classesOf(view), word: shortenLabel(word, 28), sentence};
});

const splitLook = memoize((view: NodeView): PartLook => {
	const look = memberLook(view);
	return isQuorate(view)
		? {...look, classes: `${look.classes} split`, sentence: `${look.sentence}: split brain`}
		: look;
});

function wordOf({quorum}: NodeView): string {
	return {yes: 'quorate', no: 'no quorum', counting: 'counting'}[quorum];
}

function classesOf({state, quorum, partition}: NodeView): string {
	if (state === 'down') {
		return 'down';
	}
	const tint = partition === null ? 'p-none' : `p${partition % TINTS}`;
	const quorate = quorum === 'yes' ? 'quorate' : 'inquorate';
	return `${tint} ${quorate}${state === 'frozen' ? ' frozen' : ''}`;
}

const LINK_LOOKS: Readonly<Record<ReplayLinkState, PartLook>> = {
	up: {classes: '', word: '', sentence: ''},
	worse: {classes: 'worse', word: '', sentence: 'impaired'},
	'one-way': {classes: 'one-way', word: '', sentence: 'one way only'},
	down: {classes: 'down', word: '', sentence: 'down'},
};

/** Returns a letter for each partition that is not the whole cluster, since many readers cannot go by colour alone. */
export function partitionLetter({state, partition}: NodeView): string {
	return state === 'down' || partition === null || partition === 0
		? ''
		: String.fromCharCode(65 + ((partition - 1) % 26));
}

/** Draws every device and cable at one moment, and numbers them for the page's script. */
export function replayStage(network: Network, moment: Moment): Markup {
	const looks = looksOf(network, moment);
	const options = {detail: 'every-part', boxWidth: 156, labelOf: () => ''} as const;
	// Straight cables are worth smaller lettering.
	const wide = pictureOf(network, {...options, width: 1400});
	const picture = wide.isOneRow ? wide : pictureOf(network, {...options, width: 1100});
	const firstCable = network.devices.length;
	const firstTunnel = firstCable + network.cables.length;
	const part = (index: number, kind: string): Markup =>
		markup`class="${kind} ${looks[index]?.classes ?? ''}" data-part="${index}" data-kind="${kind}"`;
	// The bus of a switch follows that switch's state.
	const buses = [
		...groupBy(picture.buses, ({from, overlay}) => (overlay === null ? from : null)),
	].map(([from, segments]) => {
		const index = network.devices.findIndex(({id}) => id === from);
		const body = shapes(segments.map(busShape));
		return index === -1 ? body : markup`<g ${part(index, 'bus')}>${body}</g>`;
	});
	const lines = picture.lines
		.filter(line => line.unsharedPoints.length > 0)
		.map(line => {
			const [cable] = line.cables;
			const index =
				cable === undefined
					? firstTunnel + (line.tunnels[0] ?? 0)
					: firstCable + network.cables.indexOf(cable);
			const {x, y} = middleOf(line.unsharedPoints);
			return markup`<g ${part(index, 'link')}><title>${cable?.id ?? line.overlay}</title>${shapes(lineShapes(line))}<path class="cross" d="M${px(x - 6)} ${px(y - 6)} l12 12 m0 -12 l-12 12"/></g>`;
		});
	const names = picture.boxes.map(({id}) => id);
	const boxes = picture.boxes.map(box => {
		const inner = textArea(box);
		const index = network.devices.indexOf(box.devices[0]);
		const x = inner.x + inner.width / 2;
		return markup`<g ${part(index, 'device')}><title>${box.devices[0].title}</title>${shapes([
			...outlineShapes(box, 4),
			rectangle('shade', box, 4),
			...nameShapes(box, names),
			textShape('word', {x, y: inner.y + 33}, looks[index]?.word ?? ''),
		])}</g>`;
	});
	return svg({...picture.view, label: 'The network at this time', className: 'topology replay'}, [
		markup`<defs><pattern id="replay-hatch" width="8" height="8" patternUnits="userSpaceOnUse" patternTransform="rotate(45)"><rect class="stripe" width="3" height="8"/></pattern></defs>`,
		shapes(groundShapes(picture)),
		...buses,
		...lines,
		shapes(labelShapes(picture)),
		...boxes,
		shapes([...letterShapes(picture), ...picture.risks.flatMap(riskShapes)]),
	]);
}
