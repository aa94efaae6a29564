import test from 'ava';
import {check} from '../../../../src/app/check/check.ts';

const TWO_PIS = `
schemaVersion: 1
name: two-pis
servers:
  n1..2: {interfaces: {eth0: {address: 10.0.0.$n/24}}}
  pi3..4: {role: arbiter, interfaces: {eth0: {address: 10.0.0.$n/24}}}
switches: {lan: {}}
cables:
  n1..2-lan: {ends: [n$n.eth0, lan]}
  pi3..4-lan: {ends: [pi$n.eth0, lan]}
sharedRisks: {shelf: {devices: [n1, pi3]}}
stack:
  preset: proxmox-ve-9
  corosync:
    links: [{over: eth0}]
    quorum: {device: {net: {host: pi3}}}
requirements: {purpose: company, accept: {"switch:lan": One switch is enough.}}
`;

test('a QDevice that fails together with a node moves to a spare server that does not, for free', t => {
	t.like(check(TWO_PIS).result.nextSteps, [{change: 'witness:pi4', toBuy: []}]);
});
