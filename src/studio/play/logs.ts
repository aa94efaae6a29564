/** Logs that somebody drops on the page: explained, and played as a cluster that runs. */
import {difference, intersection} from 'es-toolkit/array';
import {type Design, openDesign} from '../../app/design/design.ts';
import {explain} from '../../app/explain/explain.ts';
import {HA_QUESTION} from '../../model/draft/import-notes.ts';
import {editDesignData} from '../../model/edit/edit-design.ts';
import type {Explanation} from '../../operations/explain/explanation.types.ts';
import type {HistoryEvent} from '../../engines/interface/history.types.ts';
import type {InputFile} from '../../operations/import/import.ts';
import {noLossText, unreadParts} from '../../report/explanation/words.ts';
import {dayTimeText, onDay} from '../../report/explanation/when.ts';
import {memberIds} from '../../model/network/queries/lookup.ts';
import {list, section, text as paragraph} from '../../report/document/blocks.ts';
import {quoted} from '../../report/explanation/document.ts';
import {htmlOf} from './html.ts';
import type {Run} from './run.ts';
import {takeFiles} from './take.ts';
import {listResetNodes} from '../../engines/interface/resets.ts';

export type PlayedLogs = {
	readonly design: Design;
	readonly run: Run;
	/** A short answer, in the words of `ringproof explain`. */
	readonly outage: {readonly title: string; readonly html: string};
};

const OF_A_CLUSTER = /\[(?:TOTEM|KNET|QUORUM) *\]|watchdog-mux|pve-ha-[cl]rm\[|pmxcfs\[/;
/** A timestamped line of the kernel or of Pacemaker, which often have log files of their own. */
const OF_A_NODE =
	/\d:\d\d:\d\d\S* (?:\[\d+\] )?\S+ +(?:kernel:|(?:pacemaker[\w-]*|crmd|pengine|stonith-ng|sbd)\b)/;

/** A daemon's line in the journal or in its own log, or one of the cluster log. */
const OF_CEPH =
	/\bceph-(?:osd|mon)\[\d+\]: |\d [\da-f]{8,16} +-?\d+ (?:osd|mon)\.| : cluster \[[A-Z]{3}\] /;

/**
 * Explains and replays the logs among the files, or returns `null` if there are none. A design among the other files, or one
 * imported from them, is taken as their cluster.
 */
export async function playLogs(files: readonly InputFile[]): Promise<PlayedLogs | null> {
	const logs = files.filter(({text}) =>
		[OF_A_CLUSTER, OF_A_NODE, OF_CEPH].some(form => form.test(text)),
	);
	if (logs.length === 0) {
		return null;
	}
	const taken = takeFiles(difference(files, logs));
	const {explanation, run, network, design} = await explain(
		logs.map(({name, text}) => ({name, text: [text]})),
		taken === null ? {} : {design: taken.design},
	);
	return {
		design: withHaOfLogs({file: 'design.yaml', text: design, network}, run.events),
		run: recorded(run.events),
		outage: outageOf(explanation),
	};
}

const HA_ASSUMED =
	'The logs show resets by the HA watchdog, so HA manages guests, which no file names. ' +
	'One stands for them on each node that was reset, with a replica on every other node.';

/** Adds HA guests if the logs show resets. Without them, the design would be rated as if losing quorum reset no node. */
function withHaOfLogs(design: Design, events: readonly HistoryEvent[]): Design {
	const {cluster, workload} = design.network;
	const members = memberIds({cluster});
	const resets = listResetNodes(events);
	const reset = intersection(members, resets);
	if (reset.length === 0 || workload.services.some(({highlyAvailable}) => highlyAvailable)) {
		return design;
	}
	// The import's question about HA is answered.
	const withoutComment = design.text.replaceAll(/^ *# Question \d+: (.*)\n/gm, (line, question) =>
		question === HA_QUESTION ? '' : line,
	);
	const text = editDesignData(withoutComment, spec => {
		if (!spec.stack.preset.startsWith('proxmox-ve')) {
			spec.stack.preset = 'proxmox-ve-9';
		}
		spec.stack.haFencing = true;
		spec.assumptions = [...(spec.assumptions ?? []), HA_ASSUMED];
		spec.services ??= {};
		for (const server of reset) {
			const replication = {to: members.filter(member => member !== server)};
			spec.services[`ha-${server}`] = {server, highlyAvailable: true, replication};
		}
		if (spec.unconfirmed !== undefined) {
			spec.unconfirmed = spec.unconfirmed.filter(question => question.text !== HA_QUESTION);
		}
	});
	return openDesign(text, design.file);
}

function outageOf(explanation: Explanation): PlayedLogs['outage'] {
	const {logs, outage, unrest, warnings} = explanation;
	const episode = outage ?? unrest;
	const first = episode?.first ?? null;
	const lost = episode?.lost ?? [noLossText(explanation), ...warnings.map(({text}) => text)];
	return {
		title: `What happened${onDay(logs, episode?.fromMs ?? logs.fromMs)}`,
		html: htmlOf([
			paragraph(lost.join(' ')),
			first &&
				paragraph(
					`The first thing that went wrong: ${dayTimeText(logs, first.atMs)}: ${first.text}`,
				),
			first && quoted(first.quote),
			list(episode?.nextTime ?? warnings.flatMap(({remedy}) => remedy ?? [])),
			section(
				'Not understood, so not cleared',
				...unreadParts(explanation).flatMap(({text, quote}) => [paragraph(text), quoted(quote)]),
			),
		]),
	};
}

/** Wraps recorded events as a run. Time passes as in a simulation, but nothing can be changed. */
function recorded(all: readonly HistoryEvent[], atMs = 0): Run {
	const beginMs = all[0]?.atMs ?? 0;
	const events = all
		.filter(({kind}) => kind !== 'fault')
		.map(event => ({...event, atMs: event.atMs - beginMs}));
	const endMs = events.at(-1)?.atMs ?? 0;
	let [nowMs, seen] = [Math.max(0, atMs), 0];
	return {
		nowMs: () => nowMs,
		clicks: () => [],
		act: () =>
			Promise.reject(
				new Error(
					'These are logs of what has happened. Change the design, or open another, to break a cluster.',
				),
			),
		passUntil: untilMs => {
			nowMs = Math.min(untilMs, endMs);
			return Promise.resolve([]);
		},
		news: () => {
			const end = events.findIndex(event => event.atMs > nowMs);
			const fresh = events.slice(seen, end < 0 ? undefined : end);
			seen += fresh.length;
			return {kind: 'passed', nowMs, events: fresh, countdowns: []};
		},
		back: earlierMs => Promise.resolve(recorded(all, earlierMs)),
	};
}
