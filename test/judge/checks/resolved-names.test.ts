/** What the servers' names mean, against the addresses that the ring is on. */
import test from 'ava';
import type {NameAnswer} from '../../../src/engines/interface/probe.types.ts';
import {hostsLines} from '../../../src/engines/docker/host-names.ts';
import {deviceId} from '../../../src/core/ids.ts';
import {planRuns} from '../../../src/engines/scenario/plan.ts';
import {findShippedScenario} from '../../../src/engines/scenario/suite.ts';
import {ran} from '../../_support/history.ts';
import {outcome} from '../../_support/judged.ts';
import {device} from '../../_support/names.ts';
import {networkOf, problemsOf, shippedText} from '../../_support/networks.ts';
import {tells} from '../../_support/tells.ts';

const TEXT = shippedText('openvpn-two-node');
const SERVEUR2 = deviceId('serveur2');

/** The design with other words for what its names mean. */
const hosts = (first: string, second = '{address: 10.1.0.2}'): string =>
	TEXT.replace(/^hosts:\n.*\n.*\n/m, `hosts:\n  serveur1: ${first}\n  serveur2: ${second}\n`);

const of = (text: string) => outcome('resolved-names', networkOf(text));

test('a name that means the public interface is found, with who is misled and what to write', t => {
	const {status, reason, remedy} = of(hosts('{address: 198.51.100.10}'));
	t.is(status, 'fail');
	tells(t, reason, ['serveur1', '198.51.100.10', 'eth0', '10.1.0.1', '1']);
	tells(t, remedy, ['serveur1', '10.1.0.1']);
});

test('one server with an /etc/hosts of its own is enough', t => {
	const {status, reason} = of(hosts('{address: 10.1.0.1, except: {serveur2: 10.1.0.2}}'));
	t.is(status, 'fail');
	tells(t, reason, ['serveur2', 'serveur1', '10.1.0.2']);
	tells(t, of(hosts('{address: 192.0.2.1}')).reason, ['192.0.2.1']);
});

test('a member that is the loopback address to itself does not start; to others it is only not found', t => {
	// As Debian's installer writes /etc/hosts; pmxcfs refuses it.
	const onItself = of(hosts('{address: 10.1.0.1, except: {serveur1: 127.0.1.1}}'));
	t.is(onItself.gate, true);
	t.is(onItself.values['at'], 'serveur1');
	const other = of(hosts('{address: 10.1.0.1, except: {serveur2: 127.0.1.1}}'));
	t.is(other.status, 'fail');
	t.not(other.gate, true);
});

test('a name that is left out is missed, and nothing is reported where no names are given', t => {
	tells(t, of(TEXT.replace(/^ {2}serveur2: \{address: 10.*\n/m, '')).reason, [
		'serveur1',
		'serveur2',
	]);
	t.is(of(TEXT.replace(/^hosts:\n.*\n.*\n/m, '')).status, 'not-applicable');
	t.is(of(TEXT).status, 'pass');
});

test('what a lab’s servers find counts more than what the design says', t => {
	const network = networkOf(TEXT);
	const answers = network.names.map((name): NameAnswer =>
		name.at === SERVEUR2 ? {...name, address: null} : name,
	);
	const run = ran('steady-state', story => {
		story.at(0).probe({kind: 'names', answers});
	});
	const {status, reason} = outcome('resolved-names', network, [run]);
	t.is(status, 'fail');
	tells(t, reason, ['serveur2', 'serveur1']);
});

test('each container resolves names as the design states for it', t => {
	const network = networkOf(hosts('{address: 10.1.0.1, except: {serveur1: 127.0.1.1}}'));
	t.deepEqual(hostsLines(network, device(network, 'serveur1')), [
		'127.0.1.1 serveur1',
		'10.1.0.2 serveur2',
	]);
	t.deepEqual(hostsLines(network, device(network, 'serveur2')), [
		'10.1.0.1 serveur1',
		'10.1.0.2 serveur2',
	]);
	const silent = networkOf(TEXT.replace(/^hosts:\n.*\n.*\n/m, ''));
	t.deepEqual(hostsLines(silent, device(silent, 'serveur1')), [
		'10.1.0.1 serveur1',
		'10.1.0.2 serveur2',
	]);
});

test('names are asked for only where the design says what they mean', t => {
	const asked = (text: string) =>
		planRuns([findShippedScenario('steady-state')], {network: networkOf(text), seed: 1})
			.flatMap(({steps}) => steps)
			.flatMap(step => (step.kind === 'probe' ? step.probes : []))
			.filter(({kind}) => kind === 'names').length;
	t.is(asked(TEXT), 1);
	t.is(asked(TEXT.replace(/^hosts:\n.*\n.*\n/m, '')), 0);
});

test('a name of no server and what is no address are reported with their place', t => {
	const [unknown] = problemsOf(hosts('{address: 10.1.0.1, except: {serveur3: 10.1.0.1}}'));
	t.is(unknown?.code, 'unknown-name');
	t.regex(unknown?.message ?? '', /`serveur3` is not a server/);
	const [invalid] = problemsOf(hosts('{address: 10.1.0.300}'));
	t.is(invalid?.code, 'address-invalid');
	t.regex(String(invalid?.place?.line), /^\d+$/);
});
