import test from 'ava';
import {check} from '../../../src/app/check/check.ts';
import {judge} from '../../../src/judge/scoring/judge.ts';
import type {Network} from '../../../src/model/network/network.types.ts';
import {withRttGate} from '../../../src/model/network/rtt-gate.ts';
import {rttLimitsIn} from '../../../src/model/network/stored-requirements.ts';

const design = (requirements: string): string => `schemaVersion: 1
name: far
title: Three nodes, 6 ms apart
servers:
  n1..3: {interfaces: {eth0: {address: 10.0.0.$n/24}}}
switches: {sw: {}}
cables:
  n1..3-a: {ends: [n$n.eth0, sw], oneWayDelay: 1.5ms}
stack: {preset: proxmox-ve-8, corosync: {links: [{over: eth0}]}}
requirements: {purpose: home, ${requirements}}
`;

const ORIGINS = {
	'': ['proxmox'],
	'profile: pve-2ms': ['proxmox'],
	'profile: rhel-ha': ['other-platform'],
	'maxRtt: 3ms': ['max-rtt-key', 'proxmox'],
	'lines: ["rtt: p99 < 5ms"]': ['design-line'],
};

function decided(network: Network) {
	const {verdict, score, findings, answers} = judge({network, runs: []});
	return {verdict, score, findings, answers};
}

for (const [requirements, origins] of Object.entries(ORIGINS)) {
	test(`a stored result with {${requirements}} gets the origin of each limit back`, t => {
		const {result, network} = check(design(requirements));
		t.deepEqual(
			rttLimitsIn(result).map(({origin}) => origin),
			origins,
		);
		t.deepEqual(rttLimitsIn(result), rttLimitsIn(network));
	});

	test(`rewording the citations of {${requirements}} changes no judgement`, t => {
		const {network} = check(design(requirements));
		for (const variant of [network, withRttGate(network, 2)]) {
			const lines = variant.requirements.lines.map(line => ({...line, source: 'reworded'}));
			t.deepEqual(
				decided({...variant, requirements: {...variant.requirements, lines}}),
				decided(variant),
			);
		}
	});
}
