import test from 'ava';
import {loadNetwork} from '../../../src/app/design/load-network.ts';
import {
	containerName,
	deviceSpec,
	helperName,
	type Spec,
} from '../../../src/engines/docker/containers.ts';
import {questionsSpec} from '../../../src/engines/docker/layer2/kernel-features.ts';
import {panelSpec} from '../../../src/engines/docker/panel/panel.ts';
import {SMALLEST_DESIGN} from '../../_support/networks.ts';

const identity = {run: '0123456789ab', owner: 'nobody', design: 'small', image: 'image'};
const {devices} = loadNetwork(SMALLEST_DESIGN, 'design.yaml');

const specs: readonly Spec[] = [
	...devices.map(device =>
		deviceSpec(device, {
			identity,
			sharesNics: false,
			mountsVolumes: true,
			shares: null,
		}),
	),
	panelSpec({identity, seed: 1, holdsCpuLatency: true, hasUnconfinedNodes: false}),
	questionsSpec(identity.image, ['bonding']),
];

test('every container is confined: no network, no folder of the host, no new privileges, an end to processes and memory', t => {
	t.true(specs.length > 3);
	for (const {name, HostConfig: host} of specs) {
		t.like(host, {NetworkMode: 'none', CapDrop: ['ALL'], SecurityOpt: ['no-new-privileges']}, name);
		t.true((host?.PidsLimit ?? 0) > 0, name);
		t.true((host?.Memory ?? 0) > 0, name);
		t.not(host?.Privileged, true, name);
		t.deepEqual([host?.Mounts, host?.Binds], [undefined, undefined], name);
	}
});

test('a device can be called like a helper of the lab', t => {
	for (const helper of ['panel', 'kernel', 'keeper']) {
		const design = SMALLEST_DESIGN.replaceAll('a:', `${helper}:`).replaceAll('a.', `${helper}.`);
		const {devices: named} = loadNetwork(design, 'design.yaml');
		t.true(named.some(({id}) => id === helper));
		t.not(containerName(identity.run, helper), helperName(identity.run, helper));
	}
});

test('the lab sets its own limit of open files, within what the Docker daemon grants', t => {
	const limitsWith = (openFilesMax: number) => {
		const limited = {...identity, openFilesMax};
		return [
			...devices.map(device =>
				deviceSpec(device, {
					identity: limited,
					sharesNics: false,
					mountsVolumes: false,
					shares: null,
				}),
			),
			panelSpec({identity: limited, seed: 1, holdsCpuLatency: false, hasUnconfinedNodes: false}),
		].flatMap(({HostConfig: host}) => [host?.Ulimits?.[0]?.Soft, host?.Ulimits?.[0]?.Hard]);
	};
	t.deepEqual(new Set(limitsWith(1_073_741_816)), new Set([65_536]));
	t.deepEqual(new Set(limitsWith(4096)), new Set([4096]));
});

test('a server inherits neither forwarding nor ARP settings from the Docker host', t => {
	t.like(specs[0]?.HostConfig?.Sysctls, {
		'net.ipv4.ip_forward': '0',
		'net.ipv4.conf.all.arp_ignore': '0',
		'net.ipv4.conf.default.arp_ignore': '0',
	});
});
