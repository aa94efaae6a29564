/** The limits of a verdict: what it assumes, and what was not tested. */
import {nameUntestedLines} from '../../model/network/queries/open-lines.ts';
import {formatCommand} from '../../core/design-commands.ts';
import {counted, listed, oneOrMany} from '../../core/text.ts';
import {groupBy} from '../../core/group-by.ts';
import type {Result} from '../../judge/scoring/result.types.ts';
import type {Network} from '../../model/network/network.types.ts';
import {listLostDataGuesses} from '../../model/workload/traffic/replica-age.ts';
import type {ReportInput} from '../report.types.ts';
import {failuresText, partName} from '../../outcome/words/failure-names.ts';
import {describeNeverJudged} from './limits.ts';

/** Open questions of an import first, since they can turn the verdict. */
export function listReportAssumptions({network, result}: ReportInput): readonly string[] {
	const {unconfirmed} = network;
	return [
		...unconfirmed.filter(({confirmed}) => !confirmed).map(({text}) => `Unconfirmed: ${text}`),
		...(result.users.basis === 'assumed' ? [result.users.assumption ?? ''] : []),
		// The section on latency has the estimated delays.
		...result.assumed
			.filter(
				({id, matters}) => id !== 'stated' && (matters !== undefined || !id.endsWith('-delay')),
			)
			.map(({text}) => text),
		...listLostDataGuesses(network, network.workload.services),
		...result.design.assumptions.filter(text => !unconfirmed.some(entry => entry.text === text)),
	];
}

const engineLimitText = (result: Result): string =>
	({
		static: `Anything that depends on timing: nothing was run. \`${formatCommand('prove', result.design)}\` tests it.`,
		simulator: 'The real daemons: the simulator ran models of them. `--engine docker` runs them.',
		docker: 'Real servers: the daemons ran in containers on one machine, over emulated cables.',
	})[result.engine.kind];

export function untestedOf({result, network, exploration}: ReportInput): readonly string[] {
	return [
		engineLimitText(result),
		...(result.engine.kind === 'static' ? [] : gapsOf(result)),
		...(exploration === null
			? [
					`Every pair of failures, and random sequences. \`${formatCommand('explore', result.design)}\` tries them.`,
				]
			: []),
		...(result.users.guests > 0 && result.users.basis === 'unknown'
			? ['Whether users reach the guests: the design has no guest network.']
			: []),
		...describeUntestedLines(network),
		...describeNeverJudged(result),
		'NIC drivers, switch firmware, the speed of disks, and traffic that the design does not describe.',
	];
}

/** Names the copied lines that may change a failover. A result has this among its notes too, so that every screen shows it. */
export const describeUntestedLines = (network: Network): readonly string[] =>
	network.untestedLines === undefined
		? []
		: [
				`Copied lines that may change a failover were not tested: ${listed(nameUntestedLines(network), 8)}.`,
			];

/** What this run could have tried and did not. */
function gapsOf({consequences, scenarios}: Result): readonly string[] {
	const forecast = groupBy(
		consequences.filter(({evidence}) => evidence === 'static'),
		partName,
	);
	const identicalCount = consequences.filter(({sameAs}) => sameAs !== undefined).length;
	const broken = scenarios.filter(({status}) => status === 'failed');
	return [
		broken.length > 0 &&
			`${counted(broken.length, 'scenario')} that failed to run, the first being “${broken[0]?.title ?? ''}”.`,
		forecast.size > 0 &&
			`Only forecast: the failure of ${[...forecast.values()].map(rows => failuresText(rows, consequences)).join('; ')}.`,
		identicalCount > 0 &&
			`${counted(identicalCount, 'part')} that ${oneOrMany(identicalCount, 'is', 'are')} identical to a tested one. \`--every\` tests all.`,
	].filter(text => text !== false);
}
