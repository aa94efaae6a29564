import test from 'ava';
import {cableId, deviceId} from '../../../src/core/ids.ts';
import type {Effect} from '../../../src/engines/interface/effect.types.ts';
import {historyEventSchema} from '../../../src/engines/interface/history.schema.ts';

const device = deviceId('n1');
const cable = cableId('c1');

/** One of each kind: a new one does not compile until it stands here. */
const EFFECTS: {readonly [Kind in Effect['kind']]: Effect & {readonly kind: Kind}} = {
	cut: {kind: 'cut', cable, direction: 'both', mode: 'silent'},
	impair: {kind: 'impair', cable, direction: 'aToB', settings: {oneWayDelayMs: 2}},
	load: {
		kind: 'load',
		flows: [
			{
				id: 'backup a > b.eth0',
				kind: 'backup',
				from: {device: deviceId('a'), port: 'eth0'},
				to: {device: deviceId('b'), port: 'eth0'},
				address: '10.0.0.2',
				limitBps: null,
			},
		],
	},
	mtu: {kind: 'mtu', device, port: 'eth0', mtuBytes: 1500},
	swap: {kind: 'swap', cables: [cable, cableId('c2')]},
	'block-multicast': {kind: 'block-multicast', device},
	part: {kind: 'part', servers: [device, deviceId('n2')]},
	drop: {kind: 'drop', servers: [device, deviceId('n2')], addresses: ['10.0.0.1']},
	device: {kind: 'device', device, action: 'reboot'},
	'ha-disarmed': {kind: 'ha-disarmed'},
	'block-port': {
		kind: 'block-port',
		device: deviceId('n1'),
		protocol: 'tcp',
		portNumber: 6379,
		mode: 'drop',
	},
	container: {kind: 'container', device, name: 'redis', action: 'kill'},
	noout: {kind: 'noout', device: deviceId('a')},
	'guests-off': {kind: 'guests-off', guests: ['web']},
	'guests-moved': {kind: 'guests-moved', guests: ['web'], to: deviceId('a')},
	maintenance: {kind: 'maintenance', device},
	supply: {kind: 'supply', device, feed: 'ups1'},
	daemon: {kind: 'daemon', device, daemon: 'corosync', action: 'freeze'},
};

test('what a run writes of its faults can be read again', t => {
	const effects = Object.values(EFFECTS);
	const event = {seq: 1, atMs: 5, kind: 'fault', id: 'a', fault: 'b', title: 'c', action: 'start'};
	t.deepEqual(historyEventSchema.parse({...event, effects}), {...event, effects});
});
