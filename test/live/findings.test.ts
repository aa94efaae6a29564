/**
 * What a good engineer would say of an OpenVPN design, reported by `prove` from what the real daemons did. The stars of three
 * are judged live by the contract tests, which compare every check's answer.
 */
import {writeFile} from 'node:fs/promises';
import {join} from 'node:path';
import test, {type ExecutionContext} from 'ava';
import {resultSchema} from '../../src/judge/scoring/result.schema.ts';
import {ringproof} from '../_support/cli.ts';
import {ownFolder} from '../_support/folder.ts';
import {noteIfInconclusive} from '../_support/inconclusive.ts';
import {rentedWithDelays} from '../_support/networks.ts';
import {OWN_STEADY_STATE} from '../_support/own-scenarios.ts';

const NOT_READY = 1;

type Proof = ReturnType<typeof resultSchema.parse>;

test.serial(
	'without the ring address on the VPN the cluster never forms, and the provider is named',
	async t => {
		const proof = await prove(t, 'topology/openvpn-two-node-public-ring.yaml');
		t.is(statusOf(proof, 'cluster-forms'), 'fail');
		t.regex(reasonOf(proof, 'cluster-forms'), /multicast .* hoster/);
	},
);

test.serial(
	'uplinks that take the round trip beyond 2 ms fail the latency check with the measured figures',
	async t => {
		// Four crossings of 0.8 ms make a round trip of at least 3.2 ms; the requirement is 2 ms.
		const file = join(await ownFolder(t), 'far-apart.yaml');
		await writeFile(file, rentedWithDelays('0.8ms'));
		const proof = await prove(t, file);
		t.is(statusOf(proof, 'cluster-forms'), 'pass');
		t.is(statusOf(proof, 'ring-latency'), 'fail');
		t.is(checkOf(proof, 'ring-latency').evidence, 'measured');
		t.regex(reasonOf(proof, 'ring-latency'), /required: below 2 ms/);
	},
);

async function prove(t: ExecutionContext, design: string): Promise<Proof> {
	const out = await ownFolder(t);
	const args = ['--engine', 'docker', '--scenario', OWN_STEADY_STATE, '--out', out, '--json'];
	const {exitCode, stdout, stderr} = await ringproof(['prove', design, ...args]);
	t.not(stdout, '', stderr);
	const result = resultSchema.parse(JSON.parse(stdout));
	noteIfInconclusive(t, result);
	t.is(exitCode, NOT_READY, stderr);
	return result;
}

function checkOf(proof: Proof, id: string): Proof['checks'][number] {
	const check = proof.checks.find(candidate => candidate.id === id);
	if (check === undefined) {
		throw new Error(`The result has no check ${id}`);
	}
	return check;
}

const statusOf = (proof: Proof, id: string): string => checkOf(proof, id).status;

const reasonOf = (proof: Proof, id: string): string => checkOf(proof, id).reason;
