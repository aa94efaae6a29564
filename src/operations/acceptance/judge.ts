/** The checks of an acceptance test together, and what they come to. */
import {counted, listed, oneOrMany} from '../../core/text.ts';
import {groupBy} from '../../core/group-by.ts';
import type {
	AcceptanceCheck,
	AcceptanceFinding,
	AcceptanceItem,
	AcceptanceVerdict,
} from './acceptance.types.ts';
import {worstItemStatus} from './checks/_check.ts';
import {addressChecks} from './checks/addresses.ts';
import {bondChecks} from './checks/bonds.ts';
import {cablingChecks} from './checks/cabling.ts';
import {clockChecks} from './checks/clocks.ts';
import {counterChecks} from './checks/counters.ts';
import {loadChecks} from './checks/load.ts';
import {machineChecks} from './checks/machines.ts';
import {networkChecks} from './checks/networks.ts';
import {speedChecks} from './checks/speeds.ts';
import {swapChecks} from './checks/swaps.ts';
import type {Measured} from './measure.ts';
import {NO_ANSWER, NOT_READ} from './pairs.ts';
import {listNotCovered, listAcceptanceNotes} from './scope.ts';

/** The checks, in the order of the page. */
const CHECKS = [
	machineChecks,
	addressChecks,
	speedChecks,
	cablingChecks,
	swapChecks,
	bondChecks,
	counterChecks,
	clockChecks,
	networkChecks,
	loadChecks,
];

const VERDICTS = {pass: 'accepted', fail: 'not-accepted', unmeasured: 'incomplete'} as const;

export function judgeAcceptance(measured: Measured): AcceptanceVerdict {
	const all = CHECKS.flatMap(checksOf => checksOf(measured));
	const checks = [...groupBy(all, ({network}) => network).values()].flat();
	const findings = (['fail', 'unmeasured'] as const).flatMap(status => findingsOf(checks, status));
	return {
		verdict: VERDICTS[worstItemStatus(checks)],
		headline: headlineOf(checks, measured),
		nodes: measured.nodes.map(({server, machine}) => ({
			name: server.id,
			host: machine?.host ?? null,
		})),
		checks,
		findings,
		notes: listAcceptanceNotes(measured),
		notCovered: listNotCovered(measured),
	};
}

function headlineOf(checks: readonly AcceptanceCheck[], {nodes}: Measured): string {
	const failed = checks.filter(({status}) => status === 'fail').length;
	const open = checks.filter(({status}) => status === 'unmeasured').length;
	const gaps = `${oneOrMany(open, 'was', 'were')} not measured in full`;
	if (failed > 0) {
		const differ = `${failed} of ${checks.length} checks ${oneOrMany(failed, 'differs', 'differ')} from the design`;
		return `Not accepted: ${differ}${open === 0 ? '' : `, and ${open} more ${gaps}`}.`;
	}
	return open > 0
		? `Incomplete: no difference was found, but ${open} of ${checks.length} checks ${gaps}.`
		: `Accepted: all ${checks.length} checks on ${counted(nodes.length, 'node')} match the design.`;
}

/** Returns one finding for each cause. A node that was not read, or does not answer, is reported by only one of the checks. */
function findingsOf(
	checks: readonly AcceptanceCheck[],
	status: AcceptanceFinding['status'],
): readonly AcceptanceFinding[] {
	const failsForNoAnswer = checks.some(({items}) =>
		items.some(item => item.status === 'fail' && item.measured === NO_ANSWER),
	);
	const reportedElsewhere =
		status === 'fail' ? [] : [NOT_READ, ...(failsForNoAnswer ? [NO_ANSWER] : [])];
	const all = checks.flatMap(check => {
		const unreported = check.items.filter(
			item => item.status === status && !reportedElsewhere.includes(item.measured),
		);
		const causes = groupBy(unreported, ({remedy, measured}) => remedy ?? measured);
		return [...causes.values()].map(same => ({check, text: sentencesOf(same)}));
	});
	return [...groupBy(all, ({text}) => text)].map(([text, same]) => ({
		checks: same.map(({check}) => check.id),
		status,
		text: `${same.map(({check}) => check.title).join('; ')}: ${text}`,
	}));
}

function sentencesOf([first, ...rest]: readonly [AcceptanceItem, ...AcceptanceItem[]]): string {
	const {subject, status, measured, designed, remedy} = first;
	const shared = first.nodes.filter(node => rest.every(({nodes}) => nodes.includes(node)));
	const common = first.nodes.length > 1 && shared.length === 1 ? shared[0] : undefined;
	const others =
		common === undefined
			? `Also ${listed(
					rest.map(item => item.subject),
					3,
				)}.`
			: `Also ${counted(rest.length, 'more pair')}, all with ${common}.`;
	return [
		`${subject}: ${measured}${status === 'fail' ? ` (designed: ${designed})` : ''}.`,
		...(rest.length === 0 ? [] : [others]),
		...(remedy === undefined ? [] : [remedy]),
	].join(' ');
}
