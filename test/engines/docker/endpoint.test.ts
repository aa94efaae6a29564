/** The certificates for a daemon that DOCKER_HOST names, which the `docker` command also finds in its own folder. */
import {writeFile} from 'node:fs/promises';
import {join} from 'node:path';
import test from 'ava';
import {contextVariables} from '../../../src/core/files/docker-context.ts';
import {endpointOptions} from '../../../src/engines/docker/endpoint.ts';
import {ownFolder} from '../../_support/folder.ts';

const DOCKER_HOST = 'tcp://docker.example:2400';

test('without DOCKER_CERT_PATH, the certificates come from Docker’s own folder', async t => {
	const folder = await ownFolder(t);
	const env = {DOCKER_HOST, DOCKER_CONFIG: folder, DOCKER_TLS_VERIFY: 'true'};
	await writeFile(join(folder, 'ca.pem'), 'ca');
	t.deepEqual(endpointOptions({env}), {protocol: 'https', ca: Buffer.from('ca')});
	await Promise.all(['cert', 'key'].map(name => writeFile(join(folder, `${name}.pem`), name)));
	t.like(endpointOptions({env}), {cert: Buffer.from('cert'), key: Buffer.from('key')});
	t.deepEqual(contextVariables(env), {
		DOCKER_HOST,
		DOCKER_TLS_VERIFY: '1',
		DOCKER_CERT_PATH: folder,
	});
	for (const plain of [{DOCKER_TLS_VERIFY: ''}, {DOCKER_HOST: 'unix:///other.sock'}]) {
		t.deepEqual(endpointOptions({env: {...env, ...plain}}), {});
		t.deepEqual(contextVariables({...env, ...plain}), {});
	}
});

test('a DOCKER_CERT_PATH without certificates is named', async t => {
	const env = {DOCKER_HOST, DOCKER_TLS_VERIFY: '1', DOCKER_CERT_PATH: await ownFolder(t)};
	t.throws(() => endpointOptions({env}), {message: /DOCKER_CERT_PATH .* no ca\.pem/});
});
