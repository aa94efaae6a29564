/** The gallery's table of clusters that people built and wrote about. `test/cli/shipped-designs.test.ts` holds each row to real proofs. */
import type {Verdict} from '../../src/judge/scoring/result.types.ts';
import {VERDICT_WORDS} from '../../src/report/words.ts';
import {table} from './reference-page.ts';
import type {CheckId} from '../../src/model/network/check-id.types.ts';

type PublishedCluster = {
	/** The design's name in `topology`. */
	readonly name: string;
	readonly about: string;
	readonly verdict: Verdict;
	readonly reason: string;
	/** The checks behind the reason. Each of them blocks. */
	readonly checks: readonly CheckId[];
	/** What the source does not state, and an edit of the design that takes it back. `null`: the stated facts decide. */
	readonly assumption: {readonly text: string; readonly undo: readonly [string, string]} | null;
	/** A shipped variant in which the first of the checks no longer blocks. */
	readonly variant: {
		readonly name: string;
		readonly change: string;
		readonly verdict: Verdict;
		/** What blocks it instead. */
		readonly left?: {readonly text: string; readonly check: CheckId};
	} | null;
};

export const PUBLISHED_CLUSTERS: readonly PublishedCluster[] = [
	{
		name: 'openvpn-two-node',
		about: 'Two rented servers on an OpenVPN tap, 2018',
		verdict: 'not-ready',
		reason: 'With two votes, neither node has quorum alone.',
		checks: ['quorum-through-every-single-failure'],
		assumption: null,
		variant: null,
	},
	{
		name: 'tinc-ovs-hyperconverged',
		about: 'Three rented servers with tinc and Ceph, 2019',
		verdict: 'not-ready',
		reason: 'Ceph shares corosync’s only link, so nodes can be reset.',
		checks: ['ring-and-storage'],
		assumption: {
			text: 'A rebuild fills the tunnel while HA is on. Its builder reports no full link.',
			undo: ['highlyAvailable: true', 'highlyAvailable: false'],
		},
		variant: null,
	},
	{
		name: 'dedibox-gluster',
		about: 'A rented Gluster pair, 2013',
		verdict: 'not-ready',
		reason: 'In a partition both sides write, and the copies diverge.',
		checks: ['storage-split-brain-never'],
		assumption: {
			text: 'Gluster’s default for two copies: no quorum.',
			undo: ['options: {', 'options: {cluster.quorum-type: auto, '],
		},
		variant: {name: 'dedibox-gluster-arbiter', change: 'An arbiter', verdict: 'ready-with-risks'},
	},
	{
		name: 'campus-san',
		about: 'Three nodes and a SAN on a campus, 2015',
		verdict: 'not-ready',
		reason: 'Nodes share a LUN without locks, and all depend on one switch.',
		checks: ['shared-disks-protected', 'quorum-through-every-single-failure'],
		assumption: null,
		variant: {
			name: 'campus-san-leases',
			change: 'Leases',
			verdict: 'not-ready',
			left: {text: 'the switch remains', check: 'quorum-through-every-single-failure'},
		},
	},
	{
		name: 'nonprofit-two-plus-one',
		about: 'Two Ceph hosts and a third vote, 2020',
		verdict: 'not-ready',
		reason: 'With one host down, Ceph writes a single copy.',
		checks: ['ceph-keeps-two-copies'],
		assumption: {
			text: 'Ceph’s default for two copies: `min_size` 1.',
			undo: ['min_size: 1', 'min_size: 2'],
		},
		variant: {
			name: 'nonprofit-two-plus-one-min-size-2',
			change: '`min_size` 2',
			verdict: 'not-ready',
			left: {text: 'writes stop with either host', check: 'required-failures-survived'},
		},
	},
];

const INTRODUCTION = `## Five published clusters

People built these and wrote about them. Each design lists what its source leaves open, and \`prove\` lists its repairs.
`;

const HEADS = ['design', 'verdict', 'main reason', 'deciding assumption', 'repaired variant'];

export function publishedClustersSection(): string {
	const rows = PUBLISHED_CLUSTERS.map(({name, about, verdict, reason, assumption, variant}) => [
		linkTo(name, about),
		VERDICT_WORDS[verdict],
		reason,
		assumption?.text ?? 'None',
		variant === null ? 'None' : variantText(variant),
	]);
	return `${INTRODUCTION}\n${table(HEADS, rows)}`;
}

function variantText({
	name,
	change,
	verdict,
	left,
}: NonNullable<PublishedCluster['variant']>): string {
	const why = left === undefined ? '' : `, since ${left.text}`;
	return `${linkTo(name, change)}: ${VERDICT_WORDS[verdict].toLowerCase()}${why}`;
}

const linkTo = (name: string, text: string): string => `[${text}](../../topology/${name}.yaml)`;
