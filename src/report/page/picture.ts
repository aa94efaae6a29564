/** The topology with its legend. */
import type {Network} from '../../model/network/network.types.ts';
import type {LegendEntry, Risk} from '../picture/picture.types.ts';
import {overviewOf, shapes, topologyDrawing, weakMarker} from '../drawing/topology.ts';
import {type Markup, markup} from '../markup.ts';
import {weakPoints} from '../weak-points.ts';
import {legendText, swatchShape} from '../picture/shapes.ts';
import type {ReportInput} from '../report.types.ts';

export function pictureSection({network, result}: ReportInput): Markup {
	const weak = weakPoints(network, result);
	const picture = overviewOf(network, weak);
	const swatch = (body: Markup): Markup =>
		markup`<svg width="26" height="8" aria-hidden="true">${body}</svg>`;
	return markup`<section id="plan"><h2>The design</h2>
<figure tabindex="0" role="group" aria-label="Topology">${topologyDrawing(network, picture, weak)}</figure>
<ul class="legend">${picture.legend.map(entry => markup`<li>${swatch(shapes([swatchShape(entry)]))}${legendText(plainEntry(entry))}</li>`)}
${picture.lines.some(({isBond}) => isBond) ? markup`<li>${swatch(markup`<path class="wire bond" d="M0 4h26"/>`)}bond</li>` : null}
${picture.buses.some(({overlay}) => overlay === null) ? markup`<li>${swatch(markup`<path class="wire" d="M0 4h26"/><circle class="branch" cx="13" cy="4" r="3"/>`)}each server has its own cable</li>` : null}
${picture.risks.length === 0 ? null : markup`<li>${lettersText(picture.risks, network)}</li>`}
${weak.size === 0 ? null : markup`<li><svg width="18" height="16" aria-hidden="true">${weakMarker({x: 9, y: 9})}</svg>a risk to repair or accept</li>`}</ul>
</section>`;
}

/** Explains the letters on devices by the first of them. */
function lettersText(risks: readonly Risk[], {power}: Network): string {
	const sentences = risks.slice(0, 1).map(({id, letter, title}) => {
		const verb = power.some(({domain}) => domain === id) ? 'gets its power from' : 'depends on';
		return `a part marked ${letter} ${verb} ${title}`;
	});
	return [...sentences, ...(risks.length > 1 ? ['and so on'] : [])].join(', ');
}

/** A buyer reads the legend too, so a network that is known only by its subnet gets a number. */
const plainEntry = (entry: LegendEntry): LegendEntry => ({
	...entry,
	name: entry.subnets.includes(entry.name) ? `network ${entry.index + 1}` : entry.name,
	subnets: [],
});
