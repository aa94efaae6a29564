/** Edits that an owner makes to a design, each with what it may change in the answers. */
import {parse, stringify} from 'yaml';
import {judge, type Judgement} from '../../../../src/judge/scoring/judge.ts';
import {networkOf} from '../../../_support/networks.ts';

type Entry = Record<string, unknown>;
type Draft = Entry & {
	servers: Record<string, {role?: string; interfaces?: Record<string, Entry>}>;
	switches?: Record<string, Entry>;
	cables?: Record<string, Entry>;
	services?: Record<string, Entry>;
	sites?: Entry;
	stack: {corosync?: {links?: Entry[]; totem?: Entry}};
};

type Law = {
	/** Changes the draft, or returns `false` if the edit does not fit this design. */
	readonly edit: (draft: Draft, text: string) => boolean;
	/** Returns what has changed that must not. */
	readonly broken: (before: Judgement, after: Judgement) => readonly (string | false)[];
};

const forecastOf = (text: string): Judgement => judge({network: networkOf(text), runs: []});

/** Returns the edited design, or `null` if the edit does not fit it. */
export function edited(text: string, edit: Law['edit']): string | null {
	// The round trip through JSON gives each alias a copy of its own.
	const draft = JSON.parse(JSON.stringify(parse(text, {merge: true}))) as Draft;
	return edit(draft, text) ? stringify(draft) : null;
}

const hasLanLimit = ({limitMs}: {readonly limitMs: number | null}): boolean =>
	(limitMs ?? Infinity) <= 5;

/** Gives each node one more NIC, with a last corosync link on it. Without `cable`, it is not plugged in. */
export const withSpareLink =
	(cable?: Entry): Law['edit'] =>
	(draft, text) => {
		const {cluster} = networkOf(text);
		const links = draft.stack.corosync?.links;
		if (cluster?.transport !== 'knet' || links === undefined || draft.sites !== undefined) {
			return false;
		}
		Object.keys(draft.servers).forEach((name, index) => addSpareNic(draft, name, {index, cable}));
		draft.switches = {...draft.switches, ...(cable && {spare: {}})};
		links.push({over: 'spare0'});
		return true;
	};

function addSpareNic(
	draft: Draft,
	name: string,
	{index, cable}: {index: number; cable: Entry | undefined},
): void {
	const server = draft.servers[name] ?? {};
	if ((server.role ?? 'member') !== 'member') {
		return;
	}
	const [, stem] = /^(.*?)\d+\.\.\d+$/.exec(name) ?? [];
	const address = `10.251.${index}.${stem === undefined ? 1 : '$n'}/16`;
	server.interfaces = {...server.interfaces, spare0: {address}};
	const ends = [`${stem === undefined ? name : `${stem}$n`}.spare0`, 'spare'];
	draft.cables = {...draft.cables, ...(cable && {[`${name}-spare`]: {ends, ...cable}})};
}

const differs = (what: string, before: unknown, after: unknown): string | false =>
	JSON.stringify(before) !== JSON.stringify(after) &&
	`${what}: ${JSON.stringify(before)} became ${JSON.stringify(after)}`;

const marksOf = ({answers}: Judgement) =>
	Object.entries(answers).map(([name, answer]) => [name, answer?.state, answer?.mark]);

const textsOf = ({answers}: Judgement) => Object.values(answers).map(answer => answer?.text);

const blockersOf = ({findings}: Judgement) =>
	findings.flatMap(({id, state}) => (state === 'blocks' ? id : [])).sort();

const isFormed = ({checks}: Judgement): boolean =>
	checks.some(({id, status}) => id === 'cluster-forms' && status === 'pass');

const hasSameUsers = (before: Judgement, after: Judgement): boolean =>
	before.users.basis === after.users.basis;

const namingSpare = ({findings}: Judgement) =>
	findings.filter(({text, state}) => text.includes('spare0') && state !== 'accepted');

const nothingChanges: Law['broken'] = (before, after) => [
	differs('the answers', textsOf(before), textsOf(after)),
	differs('the marks', marksOf(before), marksOf(after)),
	differs('the verdict', [before.verdict, before.score], [after.verdict, after.score]),
];

const STATES_BEST_FIRST = ['yes', 'partly', 'unknown', 'no'];

const reversed = <Value>(entries: Record<string, Value>): Record<string, Value> =>
	Object.fromEntries(Object.entries(entries).toReversed());

export const LAWS: Readonly<Record<string, Law>> = {
	'an unplugged spare link is one finding, and changes no answer': {
		edit: withSpareLink(),
		broken: (before, after) => [
			isFormed(before) && differs('findings that name it', 1, namingSpare(after).length),
			differs('its use', 'dead', after.answers.latency?.links.at(-1)?.use ?? 'dead'),
			differs('the marks', marksOf(before), marksOf(after)),
			differs('what blocks', blockersOf(before), blockersOf(after)),
			after.score > before.score && 'the score rose',
		],
	},
	'a spare link over Wi-Fi is named, and leaves the active link’s figures alone': {
		edit: withSpareLink({medium: 'wifi'}),
		broken: (before, after) => {
			const [was, is] = [before.answers.latency, after.answers.latency];
			if (was === undefined || is === undefined || !isFormed(before)) {
				return [];
			}
			return [
				differs('the idle range', was.idle, is.idle),
				// A second NIC can leave it open which one the guests use.
				hasSameUsers(before, after) && differs('the loaded range', was.loaded, is.loaded),
				hasLanLimit(was) && namingSpare(after).length === 0 && 'no finding names it',
				is.links.at(-1)?.isFallback === true && is.mark === 'pass' && 'latency has a tick',
			];
		},
	},
	'a sound spare link makes no answer worse': {
		edit: withSpareLink({rate: '10Gbit'}),
		broken: (before, after) => {
			const [was = 0, is = 0] = [before, after].map(({answers}) =>
				STATES_BEST_FIRST.indexOf(answers.latency?.state ?? 'yes'),
			);
			const lostBefore = before.answers.quorum?.exceptions ?? [];
			const lost = after.answers.quorum?.exceptions.filter(id => !lostBefore.includes(id));
			return isFormed(before)
				? [is > was && 'latency is worse', differs('new losses of quorum', [], lost)]
				: [];
		},
	},
	'a guest without HA takes the tick from the guests, and leaves the restart time': {
		edit(draft, text) {
			const {services} = networkOf(text).workload;
			const [model] = Object.values(draft.services ?? {});
			if (model === undefined || !services.every(({highlyAvailable}) => highlyAvailable)) {
				return false;
			}
			const {network, users, gateway} = model;
			const server = services[0]?.server;
			draft.services = {...draft.services, plain: {server, network, users, gateway}};
			return true;
		},
		broken: (before, after) => {
			const [was, is] = [before, after].map(({answers}) => answers.guests);
			const timeOf = (text = '') => /restart (?:within|in) \d+ \w+/i.exec(text)?.[0].toLowerCase();
			// A watchdog that resets its node may now stop a guest for good. That blocks, or is a risk if the loss of its site stops it too.
			const isSwitchRisk = after.findings.some(
				({state, failures}) =>
					state === 'to-decide' &&
					failures.some(id => id.startsWith('switch:') && is?.exceptions.includes(id) === true),
			);
			const wasYes = was?.mark === 'pass' && blockersOf(after).length === 0 && !isSwitchRisk;
			return [
				differs('quorum', before.answers.quorum?.state, after.answers.quorum?.state),
				wasYes && differs('the guests', ['partly', 1], [is?.state, is?.withoutHa]),
				wasYes && differs('the restart time', timeOf(was.text), timeOf(is?.text)),
			];
		},
	},
	'the true length of patch cables changes no mark': {
		edit(draft) {
			const isPatch = ({ends, oneWayDelay, medium, length}: Entry): boolean =>
				(ends as string[]).some(end => end.includes('.')) &&
				[oneWayDelay, medium, length].every(value => value === undefined);
			const cables = Object.values(draft.cables ?? {}).filter(isPatch);
			cables.forEach(cable => Object.assign(cable, {length: '2m'}));
			return draft.sites === undefined && cables.length > 0;
		},
		broken: (before, after) => [differs('the marks', marksOf(before), marksOf(after))],
	},
	'another order of cables and guests changes nothing': {
		edit(draft, text) {
			// The order gives guests their VMIDs, which decide who finds no memory left.
			const lacksMemory = forecastOf(text).consequences.some(({cause}) => cause === 'memory');
			if (draft.cables !== undefined) draft.cables = reversed(draft.cables);
			if (draft.services !== undefined && !lacksMemory) draft.services = reversed(draft.services);
			return true;
		},
		broken: nothingChanges,
	},
	'keys that state their defaults change nothing': {
		edit(draft, text) {
			Object.values(draft.services ?? {}).forEach(guest => (guest['highlyAvailable'] ??= false));
			const {corosync} = draft.stack;
			if (corosync !== undefined && networkOf(text).cluster?.transport === 'knet') {
				Object.values(draft.servers).forEach(server => (server.role ??= 'member'));
				corosync.totem = {transport: 'knet', link_mode: 'passive', ...corosync.totem};
			}
			return true;
		},
		broken: nothingChanges,
	},
};

/** Applies each edit that fits the design, and returns the laws that it breaks. */
export function brokenLaws(text: string): {readonly tried: string[]; readonly broken: string[]} {
	const before = forecastOf(text);
	const outcomes = Object.entries(LAWS).flatMap(([name, {edit, broken}]) => {
		const changed = edited(text, edit);
		return changed === null ? [] : {name, faults: broken(before, forecastOf(changed))};
	});
	return {
		tried: outcomes.map(({name}) => name),
		broken: outcomes.flatMap(({name, faults}) =>
			faults.flatMap(fault => (fault === false ? [] : `${name}: ${fault}`)),
		),
	};
}
