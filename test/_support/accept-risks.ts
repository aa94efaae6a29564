/** Does what the screen says to an owner who accepts the open risks to latency, quorum and split brain. */
import {parse} from 'yaml';
import type {Result} from '../../src/judge/scoring/result.types.ts';
import type {DesignSpec} from '../../src/model/design/design.types.ts';
import {REASON_PLACEHOLDER} from '../../src/model/design/reason.ts';
import {editDesignData} from '../../src/model/edit/edit-design.ts';
import {terminalSummary} from '../../src/report/terminal.ts';

/** Returns `null` if the screen prints no lines. */
export function withPrintedAcceptance(
	design: string,
	result: Result,
	reason = 'We can live with it.',
) {
	const screen = terminalSummary(result, {width: 80, colour: false, reportPath: null});
	const [, printed] =
		/add\s+under\s+`requirements`:\n((?: {2}(?:lines|survive|accept| ).*\n)+)/.exec(screen) ?? [];
	if (printed === undefined) {
		return null;
	}
	const added = parse(printed.replaceAll(REASON_PLACEHOLDER, reason)) as NonNullable<
		DesignSpec['requirements']
	>;
	return editDesignData(design, spec => {
		const {lines = [], accept, survive} = spec.requirements ?? {};
		spec.requirements = {
			...spec.requirements,
			...(added.lines && {lines: [...lines, ...added.lines]}),
			...(added.accept && {accept: {...accept, ...added.accept}}),
			...(added.survive && {survive: {...survive, ...added.survive}}),
		};
	});
}
