/** The answers on quorum and guests, held against the raw events of every run with a single failure. */
import {countSubject} from './of-rows.ts';
import {type Aftermath, type GuestFate, readAftermath, splitHistory} from './history.ts';
import {type Law, readDurationMs, type Reported, testMatches} from './law.ts';

const QUORUM = 'Does quorum hold?';
const GUESTS = 'Do the guests stay available?';

const answerLaw =
	(
		question: string,
		pattern: RegExp,
		holds: (report: Reported, ...groups: string[]) => boolean,
	): Law =>
	report => {
		const [, rest = ''] = report.text.split(`**${question}** `);
		return testMatches(rest.split('\n')[0] ?? '', pattern, (...groups) => holds(report, ...groups));
	};

/** What the runs of the table's failures did, or only those of one kind of part. */
function listAftermaths({result, runs, network}: Reported, part?: string): readonly Aftermath[] {
	const ids = new Set(
		result.consequences
			.filter(
				row =>
					row.class !== 'cold-start' &&
					(part === undefined || (row.part ?? row.id.split(':')[0]) === part),
			)
			.flatMap(row => row.runs),
	);
	return runs.filter(({id}) => ids.has(id)).map(({events}) => readAftermath(network, events));
}

const listNodeFates = (report: Reported): readonly GuestFate[] =>
	listAftermaths(report, 'node').flatMap(({guests}) => guests);

const isDown = ({state}: GuestFate): boolean => state === 'stopped' || state === 'cut-off';

/** Whether two nodes with quorum end a run's fault in memberships that share no node. */
const hasTwoQuorums = ({runs}: Reported): boolean =>
	runs.some(({events}) => {
		const views = new Map<string, {readonly members: readonly number[]; isQuorate: boolean}>();
		for (const event of splitHistory(events).during) {
			if (event.kind === 'membership') {
				views.set(event.node, {members: event.members, isQuorate: false});
			} else if (event.kind === 'quorum') {
				const {members = []} = views.get(event.node) ?? {};
				views.set(event.node, {members, isQuorate: event.quorate && event.isStuck !== true});
			} else if (event.kind === 'device') {
				views.delete(event.device);
			}
		}
		const sides = [...views.values()].filter(view => view.isQuorate && view.members.length > 0);
		return sides.some(a => sides.some(b => !a.members.some(node => b.members.includes(node))));
	});

export const LAWS_OF_ANSWERS: Readonly<Record<string, Law>> = {
	'quorum that survives any single failure survives each run of one': answerLaw(
		QUORUM,
		/Quorum holds if any one of \d+ parts fails/g,
		report => listAftermaths(report).every(({hasQuorum}) => hasQuorum),
	),

	'without split brain, no run leaves two sides with quorum': answerLaw(
		'Is split brain ruled out?',
		/There is no split brain/g,
		report => !hasTwoQuorums(report),
	),

	'the guests of a failed node restart in the promised time': answerLaw(
		GUESTS,
		/(?:Guests|HA) restart within ((?:\d+\s(?:min|s)\b\s?)+)/g,
		(report, time = '') =>
			listNodeFates(report).every(({guest, state, outageMs}) =>
				state === 'restarted'
					? outageMs <= readDurationMs(time)
					: state !== 'stopped' || !guest.highlyAvailable,
			),
	),

	'no node leaves more guests without HA down than the answer says': answerLaw(
		GUESTS,
		/fails, ([^(.]+?)(?: of \d+)?(?: guests)? stays? down \((?:no HA|local disk)/g,
		(report, subject = '') =>
			listAftermaths(report, 'node').every(
				({guests}) =>
					guests.filter(({state}) => state === 'stopped').length <= countSubject(subject),
			),
	),

	'a promise of restarts names the data that they lose': answerLaw(
		GUESTS,
		/(?:Guests|HA) restart within (?:.*?losing (any amount|up to .+?) of data)?/g,
		(report, amount = '') =>
			amount === 'any amount' ||
			listNodeFates(report).every(
				({guest, hasMoved}) =>
					!hasMoved || (guest.replication?.everyMs ?? 0) <= readDurationMs(amount),
			),
	),

	'after a plain yes, no single failure leaves a guest stopped': report =>
		testMatches(report.text, /^- ✓ \*\*Do the guests stay available\?.*/gm, () =>
			listAftermaths(report).every(({guests}) => guests.every(({state}) => state !== 'stopped')),
		),

	'where all guests stop, some run takes them all': answerLaw(
		GUESTS,
		/^If [^.]*, all (\d+) guests stop/g,
		(report, count) =>
			listAftermaths(report).some(({guests}) => guests.filter(isDown).length === Number(count)),
	),
};
