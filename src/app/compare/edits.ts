/** The edits from one design to another by their effective values, each with the later design in which only that edit is undone. */
import {once} from 'es-toolkit/function';
import {isSameJson} from '../../core/merge-patch.ts';
import {compileSpecIfValid} from '../../judge/advice/_edited.ts';
import type {DesignSpec} from '../../model/design/design.types.ts';
import {type KeyDifference, listEditsAndRenames, isBranch} from '../../model/design/differences.ts';
import {specOf} from '../../model/design/load-design.ts';
import type {DesignAsWritten} from '../../judge/advice/_change.ts';
import {listUnreadLines} from '../../model/network/copied/lines.ts';
import {copyOf, drop} from '../../model/edit/spec.ts';
import {memoize, memoizeByKey} from '../../core/memoize.ts';

export type DesignEdit = {
	/** The same change to one or more parts. */
	readonly same: readonly [KeyDifference, ...KeyDifference[]];
	/** The later design with and without the edit, or `null` if the edit cannot be undone without another one. */
	readonly alone: () => EditAlone | null;
};

export type EditAlone = {readonly before: DesignAsWritten; readonly after: DesignAsWritten};

/** Writing a default down, or taking it out, is no edit. The edits are worked out once for each earlier design. */
export const listEffectiveEdits = (earlier: WithText, laterText: string) =>
	editsSince(earlier)(laterText);

type WithText = {readonly designText?: string | undefined};

const editsSince = memoize(({designText: first}: WithText) =>
	memoizeByKey((second: string) =>
		first === undefined ? {renames: [], edits: []} : findEdits(first, second),
	),
);

function findEdits(first: string, second: string) {
	const {edits, renames} = listEditsAndRenames(first, second);
	const compileAfter = once(() => compileSpecIfValid(specOf(second)));
	const all = edits.map((same): DesignEdit => ({
		same,
		alone: once(() => {
			const after = compileAfter();
			const before =
				after &&
				compileWith(
					after.spec,
					same.map(({path, before: value}) => ({path, value})),
				);
			return before && {before, after};
		}),
	}));
	return {renames, edits: all.filter(edit => !writesDefault(edit))};
}

function writesDefault(edit: DesignEdit): boolean {
	const [{before, after}] = edit.same;
	const alone = before === undefined || after === undefined ? edit.alone() : null;
	return alone !== null && isSameCluster(alone.before, alone.after);
}

export const isSameCluster = (first: DesignAsWritten, second: DesignAsWritten): boolean =>
	isSameJson(first.network, second.network) && hasSameUnreadLines(first, second);

export const hasSameUnreadLines = (first: DesignAsWritten, second: DesignAsWritten): boolean =>
	isSameJson(listUnreadLines(first.spec), listUnreadLines(second.spec));

type Setting = {readonly path: readonly string[]; readonly value: unknown};

/** Compiles a design with these values, of which `undefined` removes its key. Returns `null` if that is no valid design. */
export function compileWith(
	spec: DesignSpec,
	settings: readonly Setting[],
): DesignAsWritten | null {
	const draft = copyOf(spec);
	for (const {path, value} of settings) {
		const holder = path.slice(0, -1).reduce<Tree>(branchOf, draft);
		const key = path.at(-1) ?? '';
		if (value === undefined) {
			drop(holder, key);
		} else {
			holder[key] = value;
		}
	}
	return compileSpecIfValid(draft);
}

type Tree = Record<string, unknown>;

function branchOf(tree: Tree, key: string): Tree {
	if (!Object.hasOwn(tree, key) || !isBranch(tree[key])) {
		tree[key] = {};
	}
	return tree[key] as Tree;
}
