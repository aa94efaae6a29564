/** Stores what a visitor breaks and repairs as scenario steps. Links and files can then hold them, and the same schema validates both. */

/** A step as it stands in a scenario file, such as `{fault: 'cable-cut', target: 'cable:uplink1', id: 'b1'}`. */
export type ClickedFault = {
	readonly fault: string;
	readonly target: string | readonly string[];
	readonly id: string;
} & Readonly<Record<string, unknown>>;

export type HealStep = {readonly heal: string};

export function isHeal(step: ClickedFault | HealStep): step is HealStep {
	return 'heal' in step;
}

/** `atMs` counts from the moment at which the visitor first saw the cluster. */
export type Click = {readonly atMs: number; readonly step: ClickedFault | HealStep};

/** The steps in force after these, oldest first. */
export function stepsInForce(steps: readonly Click['step'][]): readonly ClickedFault[] {
	const active = new Map<string, ClickedFault>();
	for (const step of steps) {
		if (isHeal(step)) {
			active.delete(step.heal);
		} else {
			active.set(step.id, step);
		}
	}
	return [...active.values()];
}

/** Leaves out the faults that were repaired at the very moment at which they began. Those have never happened. */
export function withoutUndone(clicks: readonly Click[]): readonly Click[] {
	const idOf = ({step}: Click): string => (isHeal(step) ? step.heal : step.id);
	const isUndone = (click: Click): boolean =>
		clicks.some(
			other =>
				other.atMs === click.atMs &&
				idOf(other) === idOf(click) &&
				isHeal(other.step) !== isHeal(click.step),
		);
	return clicks.filter(click => !isUndone(click));
}
