/** Finds what a planned run asks of an engine that the engine does not have, so that the run cannot pass without meaning. */
import {daemonTargets} from '../interface/daemon-targets.ts';
import type {Effect} from '../interface/effect.types.ts';
import type {Engine} from '../interface/engine.types.ts';
import type {ScenarioLab} from './lab.ts';
import {faultsOfSteps} from './missed-faults.ts';
import type {PlannedRun} from './plan.types.ts';
import {whyRulesAreUnknown} from '../interface/port-rules.ts';
import {effectsOfAll} from '../interface/effect-lists.ts';

type Where = Pick<ScenarioLab, 'engine' | 'network'>;

/** Returns the reason as a sentence, or `null` if the engine can do all of it. */
export function whyEngineCannotRun(
	{steps, changes, compose}: Pick<PlannedRun, 'steps' | 'changes' | 'compose'>,
	{engine, network}: Where,
): string | null {
	if (compose !== undefined && engine.containers === undefined) {
		return 'Only the live lab runs containers. Use `--engine docker`.';
	}
	const effects = effectsOfAll(faultsOfSteps(steps));
	return (
		missingDaemon(effects, engine) ??
		(engine.kind === 'simulator' ? whyRulesAreUnknown(network, effects) : null) ??
		(changes === undefined || engine.corosyncFiles !== undefined
			? null
			: `The engine \`${engine.kind}\` cannot change corosync.conf.`)
	);
}

/** Overlays are left out: the kernel makes some of them itself, without a daemon. */
function missingDaemon(effects: readonly Effect[], engine: Engine): string | null {
	const missing = daemonTargets(effects).find(
		({device, daemon}) =>
			!daemon.startsWith('overlay:') &&
			!engine.daemons(device).includes(daemon) &&
			!(daemon === 'pve-ha-manager' && engine.daemons(device).includes('pacemaker')),
	);
	return missing === undefined
		? null
		: `The engine \`${engine.kind}\` runs no ${missing.daemon}, so that none can fail on ${missing.device}.`;
}
