/** Scenarios that raised one setting of the ring's cables step by step, and what the cluster said at each step. */
import {formatDurationMs} from '../../../core/units.ts';
import type {Effect} from '../../../engines/interface/effect.types.ts';
import type {ScenarioRun} from '../../../engines/interface/run.types.ts';
import {runTimeline} from '../../../engines/interface/timeline.ts';
import type {Impairment, Network} from '../../../model/network/network.types.ts';
import {largest} from './_ranges.ts';

export type RampStep = {
	readonly run: ScenarioRun;
	/** The setting on each cable. */
	readonly value: number;
	/** The slowest pair's median round trip; `null`: nothing came back. */
	readonly rttP50Ms: number | null;
	/** A token was lost or a new membership formed while the setting was in force. */
	readonly broke: boolean;
};

/** Returns the steps of a ramp, in the order in which they were tried. */
export function rampSteps(
	network: Network,
	runs: readonly ScenarioRun[],
	setting: keyof Impairment,
): readonly RampStep[] {
	return runs.flatMap(run =>
		runTimeline(network, run).faults.flatMap(({effects, fromMs, toMs}) => {
			const value = settingOf(effects, setting);
			if (value === null) {
				return [];
			}
			const inside = run.events.filter(({atMs}) => atMs > fromMs && atMs <= toMs);
			const pairs = inside.flatMap(event =>
				event.kind === 'probe' && event.result.kind === 'rtt' ? event.result.pairs : [],
			);
			const medians = pairs.flatMap(({p50Ms}) => p50Ms ?? []);
			return [
				{
					run,
					value,
					rttP50Ms: medians.length === 0 ? null : Math.max(...medians),
					broke: inside.some(({kind}) => kind === 'token-lost' || kind === 'membership'),
				},
			];
		}),
	);
}

/** The round trips up to which a ramp of delays held, and at which it broke. Each is `null` if there is no such step, or no figure. */
export function rampRoundTrips(steps: readonly RampStep[]) {
	const broken = steps.find(({broke}) => broke);
	const held = largest(steps.slice(0, broken && steps.indexOf(broken)), ({value}) => value);
	return {
		heldMs: held === undefined ? null : roundTripAt(held, steps),
		brokeMs: broken === undefined ? null : roundTripAt(broken, steps),
	};
}

/** Probes time out at the last steps. Their round trip follows from the last step that was timed, since the same cables are delayed. */
function roundTripAt({value, rttP50Ms}: RampStep, steps: readonly RampStep[]): number | null {
	const timed = steps.findLast(step => step.rttP50Ms !== null && step.value > 0);
	return rttP50Ms ?? (timed === undefined ? null : (value * (timed.rttP50Ms ?? 0)) / timed.value);
}

/** Says how far a ramp of delays held, in round trips. It is empty if no step was timed. */
export function rampRoundTripsText(steps: readonly RampStep[]): string {
	const {heldMs, brokeMs} = rampRoundTrips(steps);
	return [
		heldMs !== null && `stable up to a round trip of ${formatDurationMs(heldMs)}`,
		brokeMs !== null &&
			`memberships changed at ${heldMs === null ? 'a round trip of ' : ''}${formatDurationMs(brokeMs)}`,
	]
		.filter(text => text !== false)
		.join('; ');
}

/** The one value that all effects set, and set nothing else by; `null`: this is no step of such a ramp. */
function settingOf(effects: readonly Effect[], setting: keyof Impairment): number | null {
	const values = effects.map(effect => {
		if (effect.kind !== 'impair') {
			return null;
		}
		const {settings, extraDelay} = effect;
		const own = {...settings, ...(extraDelay && {oneWayDelayMs: extraDelay.ms})};
		return Object.keys(own).join() === setting ? own[setting] : null;
	});
	const [first] = values;
	return typeof first === 'number' && values.every(value => value === first) ? first : null;
}
