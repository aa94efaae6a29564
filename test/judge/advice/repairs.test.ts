/** Designs with one flaw: the repair for it is found, and the finding names that repair. */
import {readdirSync, readFileSync} from 'node:fs';
import test from 'ava';
import {checkHasRepairs, whyNoRepair} from '../../../src/judge/advice/index.ts';
import {changeDesign, proposalsFor} from '../../../src/app/design/changed-design.ts';
import {openDesign} from '../../../src/app/design/design.ts';
import {advise, check, init, prove} from '../../../src/app/index.ts';
import {CHECKS, readsTable} from '../../../src/judge/checks/index.ts';
import {editDesignData, shortenDesign} from '../../../src/model/edit/edit-design.ts';
import {sampler} from '../../_support/long.ts';
import {CASES, drawn} from './_support/cases.ts';
import {withFlaw} from './_support/flaws.ts';
import {REQUIRED_FAILURES_CHECK} from '../../../src/judge/scoring/rules/failure-table.ts';

const START = readFileSync('src/studio/designs/three-servers.yaml', 'utf8');

const failedGates = (text: string) =>
	check(text).result.checks.filter(({gate, status}) => gate && status === 'fail');
const remedies = (text: string) =>
	failedGates(text)
		.map(({remedy}) => remedy)
		.join(' ');

test('every gate has repairs, or says why it has none', t => {
	const sources = readdirSync('src/judge/checks', {recursive: true, encoding: 'utf8'}).filter(
		name => name.endsWith('.ts'),
	);
	// Some checks are gates only for the worse of their findings.
	const becomesGate = (id: string) =>
		sources.some(
			name =>
				name.endsWith(`/${id}.ts`) &&
				/gate: (?!false)/.test(readFileSync(`src/judge/checks/${name}`, 'utf8')),
		);
	const gates = CHECKS.filter(({id, gate}) => gate || becomesGate(id)).map(({id}) => id);
	t.true(gates.includes('bonds-meet-one-switch'));
	t.deepEqual(
		gates.filter(
			id => id !== REQUIRED_FAILURES_CHECK && !checkHasRepairs(id) && whyNoRepair(id) === undefined,
		),
		[],
	);
});

/** One storage server is a flaw of its own, and each case is about one other flaw. */
const withFilerAccepted = (text: string): string =>
	editDesignData(text, draft => {
		if (Object.hasOwn(draft.servers, 'filer1')) {
			(draft.requirements ??= {}).accept = {'server:filer1': 'A spare one is at hand.'};
		}
	});

const sampled = sampler();

for (const [flaw, shape, id] of CASES) {
	test(`${id} repairs ${flaw}${sampled()}`, t => {
		const text = withFilerAccepted(withFlaw(drawn(shape), flaw));
		t.notDeepEqual(failedGates(text), []);
		const changed = changeDesign(openDesign(text), [id]);
		t.truthy(
			changed,
			proposalsFor(text, openDesign(text).network)
				.map(proposal => proposal.id)
				.join(),
		);
		t.deepEqual(
			failedGates(changed?.text ?? text).map(({reason}) => reason),
			[],
		);
	});
}

test('the first suggestion for the studio’s first design is its list of next steps (long)', async t => {
	const {advice, changedText} = await advise(START);
	const [first] = advice.turning;
	t.deepEqual(
		first?.changes.map(({id}) => id),
		check(START).result.nextSteps.map(({change}) => change),
	);
	// Three second legs, two cables between the switches, and one for the router.
	t.deepEqual(advice.turning[1]?.toBuy, ['1 switch', '3 NIC ports', '6 cables']);
	t.true(remedies(START).startsWith(first?.changes[0]?.title ?? '?'));
	t.regex((await prove(changedText ?? '')).result.verdict, /^ready/);
	t.true(changedText?.startsWith(START.slice(0, START.indexOf('servers:'))));
});

test('what only the simulator shows is repaired too, after what the forecast shows (long)', async t => {
	const {advice} = await advise(
		withFlaw(withFlaw(drawn({guests: 3}), 'expected votes'), 'two copies'),
	);
	t.deepEqual(advice.turning[0]?.changes.map(({id}) => id).sort(), [
		'ceph-rule',
		'own-vlans',
		'quorum-options:expected_votes',
	]);
	t.is(advice.turning[0]?.evidence, 'simulated');
});

test('where nothing helps, advice says what is left and why, and leaves the requirements alone', async t => {
	const text = START.replace('web: {', 'web: {apartFrom: [mail], togetherWith: [mail], ');
	const {advice, changedText} = await advise(text);
	t.is(changedText, null);
	t.deepEqual(
		advice.nearest?.changes.map(({id}) => id),
		['second-switch:switch1'],
	);
	t.deepEqual(
		advice.unrepaired.map(({check: id, why}) => [id, why]),
		[['ha-rules-valid', whyNoRepair('ha-rules-valid')]],
	);
});

test('a design with ranges keeps them and its comments', t => {
	const answers = {nodes: 16, guests: 32, storage: 'ceph', purpose: 'company-ha'} as const;
	const {text} = init(answers);
	const design = openDesign(text);
	const id =
		proposalsFor(text, design.network).find(proposal => proposal.id.startsWith('second-switch'))
			?.id ?? '';
	const changed = changeDesign(design, [id])?.text ?? '';
	const comments = (of: string) => of.split('\n').filter(line => line.trimStart().startsWith('#'));
	t.deepEqual(comments(changed), comments(text));
	t.regex(changed, /node1\.\.16:/);
	t.true(changed.split('\n').length < text.split('\n').length + 25);
	t.deepEqual(failedGates(changed), []);
});

test('a change beneath an anchor leaves its aliases alone', t => {
	const text = START.replace('switch1: {}', 'switch1: &plain {kind: managed}\n  spare: *plain');
	const changed = changeDesign(openDesign(text), ['second-switch:switch1']);
	t.deepEqual(failedGates(changed?.text ?? text), []);
});

test('the remedy fits the design: sixteen nodes that lack memory are not told to add a vote', t => {
	const text = shortenDesign(withFlaw(drawn({nodes: 16, guests: 32}), 'little memory'));
	t.regex(
		remedies(text),
		/^Raise the memory from 24 GiB to 48 GiB on each of node1, .* node affinity rules/,
	);
});

test('no remedy of a table check is a generality', t => {
	const tableChecks: readonly string[] = CHECKS.filter(readsTable).map(({id}) => id);
	for (const {id, remedy} of check(START).result.checks.filter(
		checked => tableChecks.includes(checked.id) && checked.status === 'fail',
	)) {
		t.regex(remedy ?? '', /second switch .* switch1/, id);
	}
});

test('a remedy names no setting that has nothing to do with the finding (long)', t => {
	t.notRegex(
		remedies(readFileSync('topology/openvpn-two-node-public-ring.yaml', 'utf8')),
		/keepalive/,
	);
	t.notRegex(remedies(readFileSync('topology/campus-san.yaml', 'utf8')), /VLAN/);
});

test('a bond with both cables in one switch is recabled, and the remedy says so', t => {
	const text = readFileSync('topology/gallery/company.yaml', 'utf8').replace(
		'eth3, switch2',
		'eth3, switch1',
	);
	t.regex(remedies(text), /Cable each node to both switches.* eth3 to switch2/);
	t.notRegex(remedies(text), /second cable/);
});
