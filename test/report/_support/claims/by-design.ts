/** Claims about the cluster and its costs, held against the design and against the rest of the page. */
import {sum} from 'es-toolkit/math';
import {terminalSummary} from '../../../../src/report/terminal.ts';
import {isAbout, type Law, readDurationMs, readSection, testMatches} from './law.ts';

const GIB = 2 ** 30;
const UNITS_BYTES: Readonly<Record<string, number>> = {MB: 1e6, GB: 1e9, TB: 1e12};

const readAmount = (text = ''): number => Number(text.replaceAll(',', ''));

/** The words with which a goal allows an outage, by the kind of failure. Guests that may stay down until somebody acts are those of any one node. */
const ALLOWING_WORDS: Readonly<Record<string, RegExp>> = {
	server: /somebody acts|network/,
	cable: /somebody acts|network/,
	uplink: /somebody acts|network/,
	provider: /network|Two sites.*somebody acts/,
	site: /shared part|Two sites.*somebody acts/,
};

export const LAWS_BY_DESIGN: Readonly<Record<string, Law>> = {
	'the purchase has the design’s nodes and guests': ({text, network: {cluster, workload}}) =>
		testMatches(
			text,
			/cluster of (\d+) nodes? for (\d+) [a-z ]+(\d*)/g,
			(nodes, guests, others) =>
				Number(nodes) === cluster?.members.length &&
				Number(guests) + Number(others) === workload.services.length,
		),

	'a cluster spans the sites of its nodes': ({text, network: {devices}}) =>
		testMatches(
			text,
			/It spans (\d+) sites/g,
			count =>
				Number(count) ===
				new Set(
					devices.flatMap(device =>
						device.kind === 'server' && device.role === 'member' ? (device.site ?? []) : [],
					),
				).size,
		),

	'the list of hardware has every node': ({text, network: {cluster}}) =>
		testMatches(
			readSection(text, 'Hardware'),
			/((?:^\| Cluster node.*\n)+)/gm,
			rows =>
				sum(
					rows
						.trim()
						.split('\n')
						.map(row => Number(row.split('|')[2])),
				) === cluster?.members.length,
		),

	'the workload is the sum of the guests': ({text, network: {workload}}) =>
		testMatches(
			text,
			/Workload: \d+ guests? with [^.]*?([\d.]+) GiB of memory/g,
			size =>
				Math.abs(Number(size) - sum(workload.services.map(({memoryBytes}) => memoryBytes)) / GIB) <
				0.1,
		),

	'a reserve of memory is there beside the node’s own guests': ({
		text,
		network: {devices, workload},
	}) =>
		testMatches(
			text,
			/node down: ([\d.]+) GiB of memory on the fullest node, ([\w-]+)/g,
			(size, name) => {
				const node = devices.find(({id}) => id === name);
				const own = workload.services.filter(({server}) => server === name);
				const totalBytes = node?.kind === 'server' ? (node.resources?.memoryBytes ?? 0) : 0;
				return Number(size) * GIB <= totalBytes - sum(own.map(({memoryBytes}) => memoryBytes));
			},
		),

	'a Ceph with a reserve is not too full': ({text}) =>
		testMatches(
			text,
			/[:;] [\d.]+ GiB of raw space in Ceph\./g,
			() => !text.includes('Ceph has no room'),
		),

	'a transfer takes no longer than all its bytes over the cable that limits it': ({
		result,
		network: {cables},
	}) =>
		testMatches(
			terminalSummary(result, {width: 400, colour: false, reportPath: null, verbose: true}),
			/^ *(?:Evac|Refill).*\(([\d.]+ \w+)\) {2,}(.+?) {2,}cable (\S+)$/gm,
			(amount, time, name) => {
				const [size, unit = ''] = amount.split(' ');
				const rateBps = cables.find(({id}) => id === name)?.impairment.aToB.rateBps ?? 1e9;
				const longestMs = (8000 * Number(size) * (UNITS_BYTES[unit] ?? NaN)) / rateBps;
				return readDurationMs(time) <= longestMs || isAbout(time, longestMs);
			},
		),

	'a total is the sum of the hardware’s rows': ({text}) =>
		testMatches(
			text.includes('| Whole quote') ? '' : readSection(text, 'What it costs'),
			/^What it costs\s+(?:At least )?([\d,.]+) EUR(?! a month)/g,
			total => {
				const rows = readSection(text, 'Hardware').matchAll(/^(?:\|[^|]*){4}\| ([\d,.]+) EUR \|/gm);
				return (
					Math.abs(sum([...rows].map(([, price]) => readAmount(price))) - readAmount(total)) < 0.01
				);
			},
		),

	'a total has what the needed steps buy, or names what has no price': ({text}) =>
		testMatches(
			text,
			/## What it costs\s+(?:At least )?\d/g,
			() =>
				!readSection(text, 'Needed').includes('To buy:') ||
				/with the changes?\.|no price yet for/.test(readSection(text, 'What it costs')),
		),

	'a signature approves a purchase only of a design that is ready, or was simulated to become so':
		({text, result}) =>
			testMatches(
				text,
				/^## ✓ Buy(.*)$/gm,
				after =>
					Object.values(result.answers).every(
						answer => answer?.mark !== 'unknown' || after !== '',
					) &&
					(after === ''
						? result.verdict.startsWith('ready')
						: result.afterNeededSteps?.evidence === 'simulated' &&
							result.afterNeededSteps.blocker === null),
			),

	'nothing is left to buy only if nothing blocks and no step buys': ({text}) =>
		testMatches(
			text,
			/need to buy nothing more/g,
			() =>
				!text.startsWith('# Not ready') &&
				!(readSection(text, 'Needed') + readSection(text, 'Recommended')).includes('To buy:'),
		),

	'the typical downtime lies within its range': ({text}) =>
		testMatches(
			text,
			/Downtime per year:\W+(.+?) to (.+?)\. .*?typically cause (.+?)\./g,
			(low, high, typical) =>
				readDurationMs(low) <= readDurationMs(typical) &&
				readDurationMs(typical) <= readDurationMs(high),
		),

	'nothing was measured only if the design has no ping': ({text, designText}) =>
		testMatches(text, /Nothing was measured on hardware/g, () => !/^pings:/m.test(designText)),

	'corosync has only one link by the design': ({text, network: {cluster}}) =>
		testMatches(
			text,
			/Corosync has only one link|Corosync’s only link/g,
			() => cluster?.rings.length === 1,
		),

	'votes that split evenly are those of the nodes': ({text, network: {cluster}}) =>
		testMatches(
			text,
			/(\d+) votes can split .*?, and quorum needs (\d+)/g,
			(votes, needed) =>
				Number(votes) === sum(cluster?.members.map(member => member.votes) ?? []) &&
				Number(needed) === Number(votes) / 2 + 1,
		),

	'the printed goal names what it allows': ({text, result}) => {
		const [, goal = ''] = /goal is “(.+?)”/.exec(text) ?? [];
		const kinds = result.findings.flatMap(({accepted, failures}) =>
			accepted?.by === 'purpose' ? failures.map(id => id.split(':')[0] ?? '') : [],
		);
		return [...new Set(kinds)].map(kind => ({
			words: `“${goal}” allows an outage by a ${kind}`,
			isTrue:
				goal.startsWith('Only the failures') ||
				(ALLOWING_WORDS[kind] ?? /somebody acts|may stop everything/).test(goal),
		}));
	},

	'a goal of automatic restarts allows no outage': ({text}) =>
		testMatches(
			text,
			/goal is “[^”]*restart automatically”/g,
			() => !text.includes('| Allowed by the goal |'),
		),

	'a step that a finding refers to stands under that heading': ({text}) =>
		testMatches(text, /step (\d+) \((needed|recommended)\)/g, (number, need) =>
			readSection(text, need === 'needed' ? 'Needed' : 'Recommended').includes(`\n${number}. `),
		),
};
