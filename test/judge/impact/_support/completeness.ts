/** Properties against a false green: no harm without a row, no gain from less redundancy, no downtime left out. */
import {sum} from 'es-toolkit/math';
import {MINUTES_A_YEAR} from '../../../../src/judge/impact/yearly-downtime.ts';
import {estimateGuestDowntime} from '../../../../src/judge/explore/availability/guest-downtime.ts';
import {planCase, runPlan} from '../../../../src/judge/explore/cases/simulate.ts';
import {proveNetwork} from '../../../../src/judge/explore/run/prove-network.ts';
import type {Judgement} from '../../../../src/judge/scoring/judge.ts';
import {failuresOf, findFailure} from '../../../../src/outcome/catalogue/failures.ts';
import {failureStep, unplugStep} from '../../../../src/outcome/catalogue/steps.ts';
import {observationsOf} from '../../../../src/outcome/history/single-fault.ts';
import type {Network} from '../../../../src/model/network/network.types.ts';
import {effectsOfSteps} from '../../../../src/engines/scenario/step-effects.ts';
import type {Result} from '../../../../src/judge/scoring/result.types.ts';
import {networkOf} from '../../../_support/networks.ts';
import {
	type Infrastructure,
	infrastructureDesign,
	withOnePartLess,
} from '../../../_support/realistic/infrastructure.ts';
import {withoutAdvice} from '../../../_support/without-advice.ts';
import type {Row} from '../../../../src/outcome/row.schema.ts';
import {severityOf} from '../../../../src/outcome/severity.ts';
import {consequenceIn, countIn, longestMsIn} from '../../../_support/topics.ts';
import {summariseRunOutcome} from '../../../../src/judge/impact/row.ts';
import {NO_OUTCOME, topicOf} from '../../../../src/outcome/disruptions.ts';
import {severityIn} from '../../../../src/outcome/rows.ts';

/** Where a design is really better off without the part. */
const TRUE_GAINS: Readonly<
	Record<string, (shape: Infrastructure, rows: readonly Row[]) => boolean>
> = {
	// The only cable between two switches can split the LAN. Then both firewalls hold the gateway's address. Or it stops guests of
	// a home lab, which has to survive the loss of any cable, but not that of a switch.
	'the second switch': ({trunks, firewalls, purpose}, rows) =>
		trunks === 1 &&
		(firewalls === 2 ||
			(purpose === 'home' &&
				rows.some(({id, status}) => id === 'cable:trunk1' && status === 'violated'))),
	// With a second link, a node that loses the LAN keeps quorum. It is not fenced, so its guests stay where nobody reaches them.
	'the switch of the second link': ({hasHa}) => hasHa,
};

/** One line for each broken property, which begins with its name. Every removal is forecast; for every third seed, one is also simulated. */
export async function gapsIn(shape: Infrastructure, seed: number): Promise<readonly string[]> {
	const text = infrastructureDesign(shape);
	const network = networkOf(text);
	const proof = await proveNetwork(network, 1);
	const lesser = [...withOnePartLess(shape)]
		.filter(([part]) => TRUE_GAINS[part]?.(shape, proof.consequences) !== true)
		.map(([part, less]) => ({
			part,
			text: infrastructureDesign(less),
		}));
	const forecast = withoutAdvice(text);
	const proven = seed % 3 === 0 ? lesser[(seed / 3) % lesser.length] : undefined;
	return [
		...(await harmWithoutRow(network, proof.consequences)),
		...lesser.flatMap(less => gains(`${less.part}, forecast`, forecast, withoutAdvice(less.text))),
		...(proven === undefined
			? []
			: gains(proven.part, proof, await proveNetwork(networkOf(proven.text), 1))),
		...downtimeLeftOut(network, proof),
	];
}

/** Every device and cable of the network, whatever the catalogue lists. Only the internet does not fail as a whole. */
async function harmWithoutRow(network: Network, rows: readonly Row[]): Promise<readonly string[]> {
	const parts = [
		...network.devices
			.filter(device => device.kind === 'server' || device.scope !== 'internet')
			.map(device => ({id: `${device.kind}:${device.id}`, step: failureStep(device)})),
		...network.cables.map(({kind, id}) => ({id: `${kind}:${id}`, step: unplugStep(id)})),
	];
	const found: string[] = [];
	for (const {id, step} of parts) {
		const run = await runPlan(network, planCase(network, [effectsOfSteps(network, [step])]), 1);
		const row = rows.find(candidate => candidate.id === id) ?? {outcome: NO_OUTCOME};
		const [missing] = observationsOf(network, [run])
			.flatMap(observation => summariseRunOutcome(network, observation.run).disruptions)
			.filter(entry => severityOf(entry) > severityIn(row, topicOf(entry)));
		if (missing !== undefined) {
			found.push(
				`harm without a row: ${id}: ${missing.ids.join()} ${missing.state}: ${missing.cause.kind}`,
			);
		}
	}
	return found;
}

const VERDICT_RANKS: Readonly<Record<Result['verdict'], number>> = {
	'not-ready': 0,
	inconclusive: 1,
	'ready-with-risks': 2,
	ready: 3,
};

type Judged = Pick<Result, 'verdict' | 'score'>;

function gains(part: string, before: Judged, after: Judged): readonly string[] {
	const isBetter =
		VERDICT_RANKS[after.verdict] > VERDICT_RANKS[before.verdict] || after.score > before.score;
	return isBetter
		? [
				`gain from less: without ${part}, ${before.verdict} ${before.score} becomes ${after.verdict} ${after.score}`,
			]
		: [];
}

/** A row says how many guests are down, and for how long the worst of the interrupted ones is away. */
function downtimeLeftOut(network: Network, {consequences}: Judgement): readonly string[] {
	const implied = sum(
		consequences.map(row => {
			const {mtbfMs = Infinity, mttrMs = 0} = findFailure(network, row.id)?.reliability ?? {};
			const awayMs = (['guests', 'users'] as const).map(topic => {
				const longestMs = longestMsIn(row, topic);
				const isLost = consequenceIn(row, topic) === 'down';
				return isLost ? countIn(row, topic) * mttrMs : Number.isFinite(longestMs) ? longestMs : 0;
			});
			return (MINUTES_A_YEAR * Math.max(0, ...awayMs)) / (mtbfMs + mttrMs);
		}),
	);
	const failures = failuresOf(network);
	const found = estimateGuestDowntime({network, failures, table: consequences, cuts: []});
	const counted = (found?.meanMinutesPerYear ?? 0) * (found?.guests ?? 0);
	return counted >= implied * (1 - 1e-9)
		? []
		: [`downtime left out: the table implies ${implied} guest minutes a year, counted ${counted}`];
}
