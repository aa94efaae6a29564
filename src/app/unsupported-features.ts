/** Reports the features of a design that an engine does not support: as an error if it cannot run the design, or else as a note beside the result. */
import {EXIT, RingproofError} from '../core/errors.ts';
import {joined} from '../core/text.ts';
import type {Engine, EngineKind, Lack} from '../engines/interface/engine.types.ts';
import {STACK_PRESETS} from '../model/design/presets/stacks.ts';
import type {Network} from '../model/network/network.types.ts';

type AskedEngine = Pick<Engine, 'kind' | 'lacks'>;

type LeftOutPart = {readonly what: string; readonly note: string};

const NAMES: Readonly<Record<EngineKind, string>> = {
	docker: 'live lab',
	simulator: 'simulator',
};

/** Returns the missing feature that keeps the engine from running the design at all, if there is one. */
export async function findBlockingUnsupportedFeature(
	engine: AskedEngine,
): Promise<Lack | undefined> {
	return (await engine.lacks()).find(preventsRun);
}

/**
 * Returns the parts of the design that the engine leaves out, each with a note for the reader of the result.
 *
 * @throws RingproofError (69) with everything that the engine lacks for its network
 */
export async function requireAble(engine: AskedEngine): Promise<readonly LeftOutPart[]> {
	const lacks = await engine.lacks();
	const name = NAMES[engine.kind];
	const blocking = lacks.filter(preventsRun);
	if (blocking.length > 0) {
		throw new RingproofError(
			EXIT.unavailable,
			blocking.map(({what, why, remedy}) => ({
				code: 'engine-lacks',
				message: `The ${name} lacks ${what}: ${why}`,
				remedy,
			})),
		);
	}
	return lacks.map(({what, why, remedy}) => ({
		what,
		note: `The ${name} leaves out ${what}: ${why} ${remedy}`,
	}));
}

/** Names the parts that only the simulator runs. */
export const simulatedParts = (lacks: readonly Lack[]): readonly string[] =>
	lacks.filter(({isSimulated}) => isSimulated === true).map(({what}) => what);

/** Does `requireAble` for a lab that is driven by hand, and tells its user about the parts that only the simulator runs. */
export async function announceLeftOut(engine: AskedEngine, tell: (text: string) => void) {
	const lacks = await engine.lacks();
	const leftOut = await requireAble({kind: engine.kind, lacks: () => Promise.resolve(lacks)});
	const parts = simulatedParts(lacks);
	if (parts.length > 0) {
		tell(`The live lab leaves out ${joined(parts)}.`);
	}
	return {notes: leftOut.map(({note}) => note), hasGaps: parts.length > 0};
}

const preventsRun = ({isPartial}: Lack): boolean => isPartial !== true;

/** Returns a note if a lab ran corosync 3 in place of corosync 2, which no Debian release that a lab can run has. */
export function standInNotes({kind}: Engine, {cluster}: Network): readonly string[] {
	const preset = Object.entries(STACK_PRESETS).find(([name]) => name === cluster?.preset)?.[1];
	return kind === 'docker' && preset?.corosync?.version === 2
		? [
				'The lab ran corosync 3 in place of this stack’s corosync 2, with the same transport and timers.',
			]
		: [];
}
