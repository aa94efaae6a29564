/** Tells a waiting user what a scenario is waiting for, and for how long at most. */
import {formatDurationMs} from '../../core/units.ts';
import type {Probe} from '../interface/probe.types.ts';
import type {ScenarioLab} from './lab.ts';

/** Shorter waits are polls within a longer wait, which has already been announced. */
const PASS_MS_MIN = 1000;

const PROBE_WORDS: Readonly<Record<Probe['kind'], string>> = {
	rtt: 'timing round trips',
	multicast: 'testing multicast',
	mtu: 'probing the MTU',
	quorum: 'asking the nodes about quorum',
	flows: 'probing throughput',
	names: 'resolving the nodes’ names',
};

const seconds = (durationMs: number): string =>
	formatDurationMs(Math.ceil(durationMs / 1000) * 1000);

/** Replaces the lab's waiting functions by ones that announce themselves first. */
export function announceWaits(lab: ScenarioLab, announce: (text: string) => void): void {
	const plain = {...lab};
	const announcing: Partial<ScenarioLab> = {
		announce,
		pass: durationMs => {
			if (durationMs >= PASS_MS_MIN) {
				announce(
					`waiting ${seconds(durationMs)}${lab.isBroken() ? ' with the fault in force' : ''}`,
				);
			}
			return plain.pass(durationMs);
		},
		probe: probe => {
			announce(PROBE_WORDS[probe.kind]);
			return plain.probe(probe);
		},
		waitFor: (condition, limitMs) => {
			announce(`waiting up to ${seconds(limitMs)} for ${condition.title}`);
			return plain.waitFor(condition, limitMs);
		},
		waitForHealthy: (limitMs, isWritten) => {
			announce(`waiting up to ${seconds(limitMs)} for all nodes to join`);
			return plain.waitForHealthy(limitMs, isWritten);
		},
		waitForQuiet: (quietness, limitMs) => {
			announce(`waiting until nothing has changed for ${seconds(quietness.quietMs)}`);
			return plain.waitForQuiet(quietness, limitMs);
		},
	};
	Object.assign(lab, announcing);
}
