/** Compiles the stack or MLAG pair that a switch belongs to. */
import type {DocumentPath} from '../../../core/places.ts';
import {parseDurationMs} from '../../../core/units.ts';
import type {SwitchSpec} from '../../design/design.types.ts';
import type {SwitchUnion} from '../network.types.ts';
import {type Compilation, reportKey} from './compilation.ts';
import {ASSUMPTIONS} from '../assumptions.ts';

const MLAG_KEYS = ['initDelay', 'reloadTimer', 'lacpIdFallback'] as const;

export function unionOf(
	compilation: Compilation,
	spec: SwitchSpec,
	path: DocumentPath,
): SwitchUnion | null {
	const {stack, mlag, keepalive = false} = spec;
	if (stack !== undefined && mlag !== undefined) {
		reportKey(compilation, [...path, 'mlag'], {
			code: 'stack-and-mlag',
			message: 'A switch of a stack is in no MLAG pair of its own.',
			remedy: 'Keep `stack` if both restart together, and `mlag` if they do not.',
		});
	}
	const name = stack ?? mlag;
	if (name === undefined && keepalive) {
		reportKey(compilation, [...path, 'keepalive'], {
			code: 'keepalive-without-peer',
			message: 'A switch that stands alone has no peer to send keepalives to.',
			remedy: 'Give both switches the same `mlag` or `stack`, or remove the key.',
		});
	}
	checkMlagKeys(compilation, spec, path);
	if (name === undefined) {
		return null;
	}
	return stack === undefined
		? {kind: 'mlag', name, keepalive, ...pairSettings(spec)}
		: {kind: 'stack', name, keepalive, initDelayMs: 0, reloadTimerMs: 0, lacpIdFallback: false};
}

const pairSettings = ({initDelay = '', reloadTimer = '', lacpIdFallback = false}: SwitchSpec) => ({
	initDelayMs: parseDurationMs(initDelay) ?? ASSUMPTIONS['mlag-init-delay'].typical,
	reloadTimerMs: parseDurationMs(reloadTimer) ?? ASSUMPTIONS['mlag-reload-timer'].typical,
	lacpIdFallback,
});

function checkMlagKeys(compilation: Compilation, spec: SwitchSpec, path: DocumentPath): void {
	if (spec.mlag === undefined) {
		for (const key of MLAG_KEYS.filter(mlagKey => spec[mlagKey] !== undefined)) {
			reportKey(compilation, [...path, key], {
				code: 'mlag-key-without-pair',
				message: `Only a switch of an MLAG pair has \`${key}\`.`,
				remedy: 'Give both switches the same `mlag`, or remove the key.',
			});
		}
		return;
	}
	const hasKeepalive = Object.values(compilation.spec.switches ?? {}).some(
		({mlag, keepalive}) => mlag === spec.mlag && keepalive === true,
	);
	if (spec.lacpIdFallback === true && !hasKeepalive) {
		reportKey(compilation, [...path, 'lacpIdFallback'], {
			code: 'fallback-without-keepalive',
			message: 'A secondary needs a keepalive to tell a dead primary from a dead peer link.',
			remedy: 'Add `keepalive: true`: Cumulus Linux requires a backup address.',
		});
	}
}
