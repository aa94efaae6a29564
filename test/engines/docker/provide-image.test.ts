/** A live lab whose image is missing, on a Docker daemon that cannot build it. test/machine/anywhere.test.ts builds one. */
import test, {type ExecutionContext} from 'ava';
import {EXIT} from '../../../src/core/errors.ts';
import {ringproof} from '../../_support/cli.ts';
import {ownFolder} from '../../_support/folder.ts';
import {fakeDocker} from './_support/fake-docker.ts';

/** The daemon has another architecture than this machine, so a build begins with a pull. That is refused. */
async function proveWithoutImage(t: ExecutionContext, engine: string, kernel = '6.1.0') {
	const posted: string[] = [];
	const {host} = await fakeDocker(t, ({method, url = ''}, response) => {
		const [path = ''] = url.split('?');
		posted.push(...(method === 'POST' ? [path] : []));
		const answer = {
			'/_ping': 'OK',
			'/images/json': [],
			'/info': {Architecture: 'other', KernelVersion: kernel, OperatingSystem: 'Debian'},
		}[path];
		response.writeHead(answer === undefined ? 404 : 200);
		response.end(JSON.stringify(answer ?? {message: 'not found'}));
	});
	const folder = await ownFolder(t);
	const args = ['topology/openvpn-three-node.yaml', '--scenario', 'node-crash', '--out', folder];
	const ran = await ringproof(['prove', ...args, '--engine', engine], {
		env: {DOCKER_HOST: host, TMPDIR: folder},
	});
	return {...ran, posted};
}

test('the simulated answer comes before the build, and a failed build ends with 69', async t => {
	const {exitCode, stderr, posted} = await proveWithoutImage(t, 'docker');
	t.is(exitCode, EXIT.unavailable);
	t.regex(stderr, /Simulated: [^]*Building [^]*--engine simulator[^]*cannot pull debian/);
	t.deepEqual(posted, ['/images/create']);
});

test('after a failed build, `auto` simulates, says why, and claims nothing of a lab', async t => {
	const {exitCode, stderr} = await proveWithoutImage(t, 'auto');
	t.true(exitCode < EXIT.usage, stderr);
	t.regex(stderr, /Simulated, because a live lab lacks its image: .*cannot pull debian/);
	t.notRegex(stderr, /real daemons|The lab ran/);
});

test('nothing is built on a hypervisor', async t => {
	const {exitCode, stderr, posted} = await proveWithoutImage(t, 'docker', '6.8.12-4-pve');
	t.is(exitCode, EXIT.unavailable);
	t.regex(stderr, /runs on a Proxmox VE node/);
	t.deepEqual(posted, []);
});
