/** The node image as its users get it: the daemons that a lab starts are there, and answer with their versions. */
import {spawnSync} from 'node:child_process';
import {randomBytes} from 'node:crypto';
import process from 'node:process';
import test from 'ava';
import {GenericContainer, type StartedTestContainer} from 'testcontainers';
import {RELEASE_DAEMONS} from '../../src/model/design/presets/releases.ts';
import type {DebianRelease} from '../../src/model/design/presets/stacks.ts';
import {connectDocker} from '../../src/engines/docker/client.ts';
import {createDockerEngine} from '../../src/engines/docker/engine.ts';
import {builtImages, nodeImageTag} from '../../src/engines/docker/image.ts';
import {lanDesign} from '../_support/lan-design.ts';
import {networkOf} from '../_support/networks.ts';

// Its reaper is an image from a registry, which a machine without one cannot pull; the container below is stopped by the test itself.
process.env['TESTCONTAINERS_RYUK_DISABLED'] = 'true';

const DAEMONS: readonly {readonly command: readonly string[]; readonly says: RegExp}[] = [
	{command: ['corosync', '-v'], says: /Corosync Cluster Engine, version '3\./},
	{command: ['corosync-qnetd', '-v'], says: /Corosync Qdevice Network Daemon/},
	{command: ['openvpn', '--version'], says: /^OpenVPN 2\.6/},
	{command: ['tincd', '--version'], says: /^tinc version 1\.0/},
	{command: ['ovs-vswitchd', '--version'], says: /^ovs-vswitchd \(Open vSwitch\)/},
	{command: ['glusterfsd', '--version'], says: /^glusterfs 1\d/},
	{command: ['ceph-mon', '--version'], says: /^ceph version/},
];

test.serial('every daemon of a lab runs in the node image without a network', async t => {
	const image = await nodeImageTag();
	const container: StartedTestContainer = await new GenericContainer(image)
		.withNetworkMode('none')
		.withCommand(['sleep', 'infinity'])
		.start();
	try {
		for (const {command, says} of DAEMONS) {
			const {output} = await container.exec([...command]);
			t.regex(output, says, command.join(' '));
		}
	} finally {
		await container.stop({timeout: 0});
	}
});

test.serial(
	'each image that is built has the daemons that `--version` and the manual name',
	async t => {
		const images = await builtImages(connectDocker());
		t.true(images.includes(await nodeImageTag()));
		for (const image of images) {
			const [, release = '12'] = /-debian(\d+)/.exec(image) ?? [];
			const {corosync, kronosnet} = RELEASE_DAEMONS[Number(release) as DebianRelease];
			const ask = ['run', '--rm', '--network=none', image, 'cat', '/etc/ringproof-versions.json'];
			const {stdout} = spawnSync('docker', ask, {encoding: 'utf8'});
			const versions = JSON.parse(stdout) as Record<string, string>;
			t.true(versions['corosync']?.startsWith(`${corosync}-`), `${image}: ${stdout}`);
			t.true(versions['libknet1']?.startsWith(`${kronosnet}-`), `${image}: ${stdout}`);
		}
	},
);

test.serial('another image with the labels of a node image is not taken for one', async t => {
	const client = connectDocker();
	const before = await builtImages(client);
	const other = {repo: 'ringproof-app', tag: randomBytes(6).toString('hex')};
	await client.getImage(await nodeImageTag()).tag(other);
	t.teardown(() => client.getImage(`${other.repo}:${other.tag}`).remove());
	t.deepEqual(await builtImages(client), before);
});

test.serial('a lab runs the corosync of its design’s release', async t => {
	const network = networkOf(lanDesign(2).replace('corosync-3', 'proxmox-ve-9'));
	await using engine = createDockerEngine({network, seed: 1, onProgress: () => undefined});
	t.deepEqual(await engine.lacks(), []);
	await engine.up();
	t.true((await engine.versions())['corosync']?.startsWith(RELEASE_DAEMONS[13].corosync));
});
