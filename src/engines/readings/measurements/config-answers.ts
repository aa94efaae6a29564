/** Judges whether a changed corosync.conf took effect in a run, and explains why not. */
import {uniq} from 'es-toolkit/array';
import type {DeviceId} from '../../../core/ids.ts';
import type {ConfigChange, ConfigSurvey} from '../../interface/corosync-files.ts';
import type {HistoryEvent} from '../../interface/history.types.ts';
import {formatNameList} from '../words.ts';
import {ofKind} from '../../../core/of-kind.ts';
import {failedAnswer, unknownAnswer} from './answers.ts';
import type {Answer, MeasuredCase} from './measurement.types.ts';

const NOT_ASKED: Answer = unknownAnswer('the nodes were not asked');

export function judgeConfigClaim(isApplied: boolean, {events, later}: MeasuredCase): Answer {
	const [survey] = ofKind(later, 'configs');
	if (survey === undefined) {
		return NOT_ASKED;
	}
	const failedEdit = configTroubles(events).find(({state}) => state === 'not-written');
	const against = failedEdit === undefined ? difference(survey) : 'the edit was not written';
	const all = formatNameList(survey.nodes.map(({node}) => node));
	return {
		status: (against === null) === isApplied ? 'pass' : 'fail',
		found: against ?? `config_version ${survey.sharedVersion} ran on ${all}`,
	};
}

/** Describes the first way in which nodes differ from the shared file. */
function difference({sharedVersion, nodes}: ConfigSurvey): string | null {
	const texts = nodes.map(({running, hasSharedFile, fileVersion}) => {
		if (running === null) {
			return 'corosync did not run';
		}
		if (running.version !== sharedVersion) {
			return `the shared file had config_version ${sharedVersion}, but ${running.version} ran`;
		}
		if (running.hasRefused) {
			return 'the last reload was refused';
		}
		return hasSharedFile
			? null
			: `the local file (config_version ${fileVersion}) was not the shared one`;
	});
	const first = texts.find(text => text !== null);
	const withSameText = nodes.filter((_, index) => texts[index] === first).map(({node}) => node);
	return first === undefined ? null : `${first} on ${formatNameList(withSameText)}`;
}

export function judgeLinksClaim({later}: MeasuredCase): Answer {
	const [survey] = ofKind(later, 'configs');
	if (survey === undefined) {
		return NOT_ASKED;
	}
	const found = lostLink(survey);
	return found === null
		? {status: 'pass', found: 'every link connected every pair of nodes'}
		: failedAnswer(found);
}

/** Says how an event contradicts `links: connected`. Only a survey shows the QDevice's vote. */
export function lostLink(event: HistoryEvent): string | null {
	if (event.kind === 'knet-link' && event.state === 'down') {
		return `link ${event.link} of ${event.node} went down`;
	}
	const nodes = event.kind === 'configs' ? event.nodes : [];
	const silent = nodes.filter(({running}) => running === null).map(({node}) => node);
	if (silent.length > 0) {
		return `corosync did not run on ${formatNameList(silent)}`;
	}
	for (const {node, running} of nodes) {
		const [first] = running?.missing ?? [];
		const peers =
			running?.missing.filter(({link}) => link === first?.link).map(({peer}) => peer) ?? [];
		if (first !== undefined) {
			return `link ${first.link} did not connect ${node} to ${formatNameList(peers, 'or')}`;
		}
	}
	const lacking = nodes.filter(({running}) => running?.lacksQdevice === true).map(({node}) => node);
	return lacking.length > 0 ? `the QDevice did not vote for ${formatNameList(lacking)}` : null;
}

export type ConfigTrouble = Pick<ConfigChange, 'state' | 'text'> & {
	readonly nodes: readonly DeviceId[];
	readonly atMs: number;
};

/** Lists what has gone wrong since a file was last written, the earliest first. */
export function configTroubles(events: readonly HistoryEvent[]): readonly ConfigTrouble[] {
	const changes = ofKind(events, 'config');
	const since = changes.slice(changes.findLastIndex(({state}) => state === 'edited') + 1);
	const troubles = new Map<string, ConfigTrouble>();
	for (const {state, text, node, atMs} of since) {
		const known = troubles.get(text) ?? {state, text, atMs, nodes: []};
		troubles.set(text, {...known, nodes: uniq([...known.nodes, node]).sort()});
	}
	return [...troubles.values()];
}

export const troubleWords = ({nodes, text}: ConfigTrouble): string =>
	`${formatNameList(nodes)} ${text}`;
