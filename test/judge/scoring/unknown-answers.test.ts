/** What is not known never adds up to a pass. */
import test from 'ava';
import {check, prove} from '../../../src/app/index.ts';
import {exitCodeOf} from '../../../src/judge/scoring/pipeline.ts';
import {shownSteps} from '../../../src/report/summary/steps.ts';
import {shippedText} from '../../_support/networks.ts';
import {withoutAdvice} from '../../_support/without-advice.ts';

const BRIDGED = 'eth0: {}, vmbr0: {kind: bridge, ports: [eth0], address: 10.0.0.$n/24}';
const PLAIN = 'eth0: {address: 10.0.0.$n/24}, eth1: {address: 10.0.1.$n/24}';
const GUESTS = 'services: {vm1..3: {server: n$n}}';

type Parts = {interfaces?: string; guests?: string};

const design = ({interfaces = BRIDGED, guests = GUESTS}: Parts): string => `
schemaVersion: 1
name: small
servers:
  n1..3: {interfaces: {${interfaces}}}
switches: {lan: {}${interfaces === PLAIN ? ', other: {}' : ''}}
cables:
  n1..3-lan: {ends: [n$n.eth0, lan], rate: 10Gbit}
  ${interfaces === PLAIN ? 'n1..3-other: {ends: [n$n.eth1, other], rate: 10Gbit}' : ''}
stack: {preset: proxmox-ve-9, corosync: {links: [{over: ${interfaces === PLAIN ? 'eth0' : 'vmbr0'}}]}}
${guests}
requirements: {purpose: home}
`;

const GAPS = {
	'gap:guests': design({guests: ''}),
	'gap:guest-network': design({interfaces: PLAIN}),
	// Rented servers at a hoster, which nobody has pinged.
	'gap:latency': shippedText('tinc-three-node'),
};

test('a missing answer is a risk, and the first step settles it', t => {
	for (const [id, text] of Object.entries(GAPS)) {
		const {findings, nextSteps} = check(text).result;
		t.like(
			findings.find(finding => finding.id === id),
			{state: 'to-decide', unanswered: true},
			id,
		);
		t.like(nextSteps[0], {kind: 'question', findings: [id]}, id);
	}
});

test('only a proof with every answer is plainly ready, and rules out a purchase (long)', async t => {
	const outcomeOf = async (text: string) => {
		const {result} = await prove(text);
		const exitCodes = [false, true].map(strict => exitCodeOf(result, {strict}));
		return [result.verdict, exitCodes, shownSteps(result).closing[0] ?? null];
	};
	t.deepEqual(await outcomeOf(design({})), ['ready', [0, 0], 'You need to buy nothing more.']);
	for (const [id, text] of Object.entries(GAPS)) {
		// Those rented servers also lose quorum with their hoster.
		const exitCodes = id === 'gap:latency' ? [3, 3] : [0, 3];
		t.deepEqual(await outcomeOf(text), ['ready-with-risks', exitCodes, null], id);
	}
});

test('a restart on nodes of unknown memory has no answer, even if no node states any', t => {
	const statusWith = (keys: string) => {
		const guests = `services: {vm1..3: {server: n$n, highlyAvailable: true, replication: {to: [n1..3], every: 5min}${keys}}}`;
		const {checks} = withoutAdvice(design({guests}));
		return checks.find(({id}) => id === 'guests-fit-in-memory')?.status;
	};
	t.is(statusWith(', memory: 8GiB'), 'unknown');
	t.is(statusWith(''), 'not-applicable');
});
