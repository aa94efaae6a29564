/** The design's record of what the import guessed or dropped, which keeps a verdict that rests on it inconclusive. */
import {nameUntestedLines} from '../../model/network/queries/open-lines.ts';
import {uniq, uniqBy} from 'es-toolkit/array';
import {listed} from '../../core/text.ts';
import {TEXT_CHARACTERS_MAX} from '../../core/fields.ts';
import type {DesignSpec} from '../../model/design/design.types.ts';
import type {Network} from '../../model/network/network.types.ts';
import {arbiterReach} from '../../model/network/queries/arbiter.ts';
import {pathTo} from '../../model/network/queries/path.ts';
import {sharedStores} from '../../model/workload/storage/index.ts';
import type {Origin, Unread} from './facts.types.ts';
import {
	ALL_BUT_SETTINGS,
	ALL_BUT_VOTES,
	formatOrigin,
	type Notes,
	type Question,
	type Scope,
} from '../../model/draft/import-notes.ts';
import {ask} from './notes.ts';
import {stated, unlessEmpty} from './stated.ts';

type Entry = NonNullable<DesignSpec['unconfirmed']>[number];

const ENTRIES_MAX = 500;

type Note = Scope &
	Pick<Question, 'text' | 'assumption' | 'worstCase'> & {
		readonly kind: Entry['kind'];
		readonly from?: Origin | null;
	};

/** `confirmed` has the texts of the entries that the owner has answered. */
export function unconfirmedOf(
	{findings, questions}: Notes,
	unread: readonly Unread[],
	confirmed: readonly string[],
): Entry[] {
	// What has no name is prose around a paste.
	const settings = uniqBy(
		unread.filter(({word}) => word !== '?'),
		({word}) => word,
	);
	const all = [
		...findings
			.filter(({severity}) => severity === 'serious')
			.map((finding): Note => ({
				...finding,
				kind: finding.kind === 'dropped' ? 'dropped' : 'conflict',
			})),
		...questions.map((question): Note => ({...question, kind: 'guessed'})),
		...settings.map(({word, from}): Note => ({
			kind: 'dropped',
			text: `Does \`${word}\` affect the cluster? The design does not model it.`,
			from,
		})),
	];
	return all
		.slice(0, ENTRIES_MAX)
		.map(entryOf)
		.map(entry => (confirmed.includes(entry.text) ? {...entry, confirmed: true} : entry));
}

const entryOf = ({
	kind,
	text,
	from,
	assumption,
	worstCase = false,
	failures = [],
	checks = [],
}: Note): Entry =>
	stated({
		kind,
		text: text.slice(0, TEXT_CHARACTERS_MAX),
		from: from && formatOrigin(from).slice(-TEXT_CHARACTERS_MAX),
		assumption,
		worstCase: worstCase || assumption !== undefined ? worstCase : null,
		failures: unlessEmpty(uniq(failures)),
		checks: unlessEmpty([...checks]),
	});

/**
 * Asks about ends that cannot reach each other without any fault. The guessed wiring is the likely cause, unless the
 * files show a defect.
 */
export function askAboutUnreachable(network: Network, notes: Notes): void {
	if (notes.findings.some(({kind}) => kind === 'broken')) return;
	const {rings = [], members = [], qdevice = null} = network.cluster ?? {};
	const groups = [
		...rings.map(({linkNumber, addresses}) => ({
			what: `corosync link ${linkNumber}`,
			ends: addresses,
			isLink: true,
		})),
		...sharedStores(network).flatMap(({name, networks}) =>
			networks.map(ends => ({what: `the storage ${name}`, ends, isLink: false})),
		),
	];
	const cut = groups.filter(({ends: [first, ...others]}) =>
		others.some(
			other =>
				first !== undefined &&
				first.device !== other.device &&
				(pathTo(network, {from: first.device, address: other.address}) === null ||
					pathTo(network, {from: other.device, address: first.address}) === null),
		),
	);
	const lost = cut.map(({what}) => what);
	const missesDevice = qdevice !== null && arbiterReach(network).size < members.length;
	const hasLink = groups.some(group => group.isLink && !cut.includes(group));
	if (missesDevice) lost.push('the QDevice');
	if (lost.length > 0) {
		ask(
			notes,
			`How do the nodes reach ${listed(uniq(lost))}? ` +
				'With the assumed wiring some do not, even without a fault. Correct the cables, VLANs or routes.',
			{
				weight: 110,
				path: ['cables'],
				...(hasLink && !missesDevice ? ALL_BUT_VOTES : ALL_BUT_SETTINGS),
			},
		);
	}
}

/** Asks about the lines that the design keeps for an export, but that no run tests. */
export function askAboutCopiedLines(network: Network, notes: Notes): void {
	const untestedLines = nameUntestedLines(network);
	if (untestedLines.length > 0) {
		ask(
			notes,
			`Do these lines change a failover? They are copied but not modelled, and assumed harmless: ${listed(untestedLines, 8)}.`,
			{weight: 45, path: ['servers']},
		);
	}
}
