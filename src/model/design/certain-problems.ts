/** Separates the writer's mistakes from the errors that arise only because other parts of the design could not be read. */
import type {Problem} from '../../core/errors.ts';
import type {DocumentPath} from '../../core/places.ts';
import {valueAt} from '../../core/shape-problems.ts';
import type {DesignSpec} from './design.types.ts';
import {NAMED_STORE_KINDS, pathPatternOf} from './examples.ts';
import {NAMED_KINDS} from './storage.ts';

type LocatedProblem = Problem & {readonly path: DocumentPath};

type CompiledDraft = {
	readonly spec: DesignSpec;
	/** The paths at which `spec` differs from the file. */
	readonly refused: readonly DocumentPath[];
	/** Whether the design compiled without placeholders. */
	readonly isFinished: boolean;
};

export function certainProblems(
	problems: readonly LocatedProblem[],
	{spec, refused, isFinished}: CompiledDraft,
): readonly LocatedProblem[] {
	const lacksNames = mayLackNames(spec, refused);
	const isWired = isHardwareIntact(spec, refused);
	const areOverlaysIntact = refused.every(
		([section]) => section !== 'servers' && section !== 'overlays',
	);
	return problems.filter(problem => {
		const {
			code,
			path: [section],
			meant,
		} = problem;
		if (isWired && (section === 'servers' || section === 'cables')) return true;
		if (areOverlaysIntact && section === 'overlays' && code === 'address-missing') return true;
		// Where a definition could not be read, only a misspelling of a known name is surely a mistake.
		if (lacksNames) return code === 'unknown-name' && meant !== undefined;
		return isFinished || showsInUnfinished(problem);
	});
}

/** Whether a problem is certain even in an unfinished design. That holds for names, cables and the keys of interfaces. */
const showsInUnfinished = ({code, path}: LocatedProblem): boolean =>
	code === 'unknown-name' ||
	path[0] === 'cables' ||
	(path[2] === 'interfaces' && ['key-out-of-place', 'missing-key'].includes(code));

/** The parts of a design that define names, which other parts use. */
const DEFINITIONS = [
	/^(sites|providers|power|servers|switches|arrays|cables|uplinks|overlays|addresses|services|sharedRisks)(\.\*)?$/,
	/\.(interfaces|controllers|volumes)(\.\*)?$/,
	new RegExp(String.raw`^stack(\.(ceph|routing|${NAMED_KINDS.join('|')})(\.\*)?)?$`),
	/^(stack\.routing|overlays\.\*)\.(over|addresses|members|server|clients|between)/,
	/^(cables|uplinks)\.\*\.(ends|from|to)$/,
];

/** Whether names may be unknown only because these parts of the design could not be read. */
const mayLackNames = (spec: DesignSpec, refused: readonly DocumentPath[]): boolean =>
	refused.some(path => {
		const shape = pathPatternOf(path);
		// An entry that was left empty, such as `eno1:`, still defines its name.
		const isDefined = shape.endsWith('*') && valueAt(spec, path) !== undefined;
		return !isDefined && DEFINITIONS.some(pattern => pattern.test(shape));
	});

/** Whether the servers and their cables were read as they are meant, so that any mistake in them is certain. */
const isHardwareIntact = (spec: DesignSpec, refused: readonly DocumentPath[]): boolean =>
	refused.every(path => {
		const [section, part = 'preset'] = path;
		// These parts of the stack decide which roles and addresses the servers may have.
		if (section === 'stack')
			return !['preset', 'routing', ...NAMED_STORE_KINDS].includes(String(part));
		const isLeftOut = valueAt(spec, path) === undefined && !mayLackNames(spec, [path]);
		return isLeftOut || ['services', 'traffic', 'requirements'].includes(String(section));
	});
