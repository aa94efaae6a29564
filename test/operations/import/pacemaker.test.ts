/** test/fixtures/audit/pacemaker/cib.xml is what `cibadmin --query` printed in the lab's image, with Pacemaker running. */
import test from 'ava';
import {check} from '../../../src/app/check/check.ts';
import {loadNetwork} from '../../../src/app/design/load-network.ts';
import {clusterConfiguration} from '../../../src/engines/docker/pacemaker/cib.ts';
import {importFiles} from '../../../src/operations/import/import.ts';
import {changed, filesIn, judged} from '../_support/cases.ts';
import {imported} from '../_support/reports.ts';

const FILES = filesIn('test/fixtures/audit/pacemaker');

const withCib = (from: string | RegExp, to: string) => judged(changed(FILES, [from, to], /cib/));
const withProperty = (name: string, value: string) =>
	withCib(/<cluster_property_set [^>]*>/g, `$&<nvpair id="x" name="${name}" value="${value}"/>`);
const withConstraint = (xml: string) => withCib('<constraints>', `$&${xml}`);

test('fencing, resources and constraints are read from what Pacemaker prints, without passwords', t => {
	const made = judged(FILES);
	t.deepEqual(JSON.parse(JSON.stringify(made.stack.fencing)), {
		agent: 'fence_ipmilan',
		at: 'switch1',
		pcmk_delay_base: {ash: '10s'},
		'stonith-timeout': '90s',
		'no-quorum-policy': 'freeze',
	});
	t.deepEqual(Object.keys(made.services ?? {}), ['web', 'cache', 'batch']);
	t.like(made.services, {
		web: {server: 'ash', group: {ash: 500, birch: 0}, failback: true, highlyAvailable: true},
		cache: {server: 'ash', togetherWith: ['web']},
		batch: {group: ['ash']},
	});
	t.notRegex(made.record, /dropped|conflict/);
	t.like(made, {result: {verdict: 'not-ready'}, rows: {'server:ash': 'violated'}});
	t.like(withCib(/<rsc_location id="cli-ban[^>]*>/g, ''), {rows: {'server:ash': 'survived'}});
	t.notRegex(JSON.stringify(importFiles(FILES)), /hunter2/);
});

test('nodes that corosync.conf lists only by address get their names from the CIB, and keep their constraints', t => {
	const nameless = changed(FILES, [/^ *name: \w+\n/gm, ''], /corosync/);
	// Without a nodeid, corosync takes the address as a number.
	const idOf = (id: string): number => 10 * 2 ** 24 + 20 * 2 ** 16 + 10 + Number(id);
	const withoutIds = nameless.map(({name, text}) => ({
		name,
		text: text
			.replaceAll(/^ *nodeid: \d+\n/gm, '')
			.replaceAll(/(?<=<node id=")\d/g, id => String(idOf(id))),
	}));
	for (const files of [nameless, withoutIds]) {
		t.like(judged(files).services, {web: {group: {ash: 500, birch: 0}}, batch: {group: ['ash']}});
	}
});

test('the configuration that the lab writes for a design is read back as that design', t => {
	const network = loadNetwork(importFiles(FILES).text ?? '', 'design.yaml');
	const {cluster} = network;
	if (cluster?.fencing === null || cluster === null) throw new Error('The design has fencing.');
	const text = clusterConfiguration(network, cluster, cluster.fencing).replaceAll('><', '>\n<');
	const again = judged(FILES.map(file => (file.name === 'cib.xml' ? {...file, text} : file)));
	t.deepEqual(again.stack.fencing, judged(FILES).stack.fencing);
	t.like(again.services, {
		'service-batch': {group: ['ash']},
		'service-web': {server: 'ash', failback: true},
	});
});

test('what keeps Pacemaker from fencing or recovering is in the design, or reported', t => {
	t.like(withProperty('stonith-enabled', 'false').stack, {fencing: {'stonith-enabled': false}});
	t.regex(withCib('value="birch"', 'value="birk"').record, /conflict: .*no fence device for birch/);
	t.like(withProperty('maintenance-mode', 'true').services, {web: {highlyAvailable: undefined}});
	t.regex(withProperty('symmetric-cluster', 'false').record, /let batch run on no node/);
	t.regex(
		withProperty('placement-strategy', 'balanced').record,
		/dropped: Does `placement-strategy`/,
	);
	t.regex(
		withCib('fence_lab', 'fence_sbd').record,
		/dropped: Pacemaker fences through a shared disk/,
	);
	t.regex(withCib('type="Dummy"', 'type="Filesystem"').record, /Where is the data of web/);
	t.regex(
		withCib(/<constraints>[^]*/g, '').record,
		/dropped: Pacemaker’s configuration is incomplete/,
	);
	t.like(
		withConstraint(
			'<rsc_location id="x" rsc="probe" node="birch" score="-INFINITY"/><rsc_colocation id="y" rsc="web" with-rsc="probe-clone" score="INFINITY"/>',
		).services,
		{web: {group: ['ash']}},
	);
	t.like(
		withConstraint('<rsc_colocation id="y" rsc="web" with-rsc="batch" score="-INFINITY"/>')
			.services,
		{batch: {apartFrom: ['web']}},
	);
	t.regex(
		withConstraint(
			'<rsc_location id="x" rsc="web"><rule id="r" score="-INFINITY"><expression id="e" attribute="pingd" operation="lt" value="1"/></rule></rsc_location>',
		).record,
		/dropped: Pacemaker has location constraints with rules/,
	);
});

test('options by reference, start orders and fail counts are not overlooked', t => {
	const byReference = judged(
		changed(changed(FILES, ['<group id="web">', '$&<meta_attributes id-ref="frozen"/>']), [
			'</resources>',
			'<template id="t"><meta_attributes id="frozen"><nvpair id="n" name="is-managed" value="false"/></meta_attributes></template>$&',
		]),
	);
	t.regex(byReference.record, /does not manage, and so does not recover: web/);
	const ordered = (first: string, more = '') =>
		withConstraint(`<rsc_order id="o" first="${first}" then="server" ${more}/>`).record;
	t.regex(ordered('batch'), /dropped: Pacemaker stops web while batch is down/);
	t.notRegex(ordered('batch', 'kind="Optional"') + ordered('cache'), /dropped/);
	const failed = withCib(
		/<node_state [^>]*uname="ash"[^>]*>/g,
		'$&<nvpair id="f" name="fail-count-server#start_0" value="INFINITY"/>',
	);
	t.regex(failed.record, /conflict: server has failed on ash/);
});

test('resources that run nowhere yet are spread over equally good nodes', t => {
	const idle = ['a', 'b', 'c', 'd'].map(id => `<primitive id="${id}" class="ocf" type="Dummy"/>`);
	t.like(withCib('<resources>', `$&${idle.join('')}`).services, {
		a: {server: 'ash'},
		b: {server: 'birch'},
		c: {server: 'ash'},
		d: {server: 'birch'},
	});
});

test('entities are decoded, and those of a DTD are not expanded', t => {
	t.like(withCib(/value="birch"/g, 'value="&#98;irch"'), {record: judged(FILES).record});
	const levels = Array.from({length: 30}, (_, at) => `<!ENTITY e${at + 1} "&e${at};&e${at};">`);
	const bomb = changed(
		changed(FILES, ['<cib ', `<!DOCTYPE cib [<!ENTITY e0 "x">${levels.join('')}]>\n<cib `], /cib/),
		['type="Dummy"', 'type="&e30;"'],
	);
	t.regex(importFiles(bomb).text ?? '', /Pacemaker: .*&e30;/);
});

test('a configuration with a piece missing or nested without end is left out', t => {
	const incomplete = /dropped: Pacemaker’s configuration is incomplete/;
	t.regex(withCib('</constraints>', '').record, incomplete);
	t.regex(withCib('<resources>', `$&${'<group>'.repeat(100_000)}`).record, incomplete);
	t.notRegex(withCib(/<status>[^]*/g, '').record, incomplete);
});

test('sbd without a disk takes its timeout from its own file', t => {
	const files = changed(
		changed(FILES, ['class="stonith" type="fence_lab"', 'class="stonith" type="fence_watchdog"']),
		[
			/<cluster_property_set [^>]*>/g,
			'$&<nvpair id="x" name="stonith-watchdog-timeout" value="30"/>',
		],
	);
	t.like(judged(files).stack.fencing, {'stonith-enabled': false}, 'sbd does not run');
	const running = changed(files, [/(?<="have-watchdog" value=")false/g, 'true']);
	t.like(judged(running).stack.fencing, {
		agent: 'fence_watchdog',
		SBD_WATCHDOG_TIMEOUT: '15s',
		'stonith-watchdog-timeout': '30s',
	});
});

test('a node that is banned from a fence device cannot fence with it', t => {
	const cib = FILES.find(({name}) => name.includes('cib'))?.text ?? '';
	const devices = [...cib.matchAll(/<primitive [^>]*class="stonith"[^>]*>/g)].map(
		([tag]) => / id="([^"]+)"/.exec(tag)?.[1] ?? '',
	);
	const banned = (...nodes: string[]) =>
		withConstraint(
			devices
				.flatMap(id =>
					nodes.map(node => `<rsc_location id="b" rsc="${id}" node="${node}" score="-INFINITY"/>`),
				)
				.join(''),
		);
	t.regex(banned('birch').record, /let no other node use the fence device for ash\./);
	t.like(banned('ash', 'birch').stack.fencing, {'stonith-enabled': false});
	t.regex(withProperty('symmetric-cluster', 'false').record, /let no other node use/);
});

test('the bootstrap options come first, then the sets by their scores', t => {
	const set = (score: number, value: string) =>
		`<cluster_property_set id="s" score="${score}"><nvpair id="n" name="stonith-timeout" value="${value}"/><nvpair ` +
		`id="m" name="stonith-action" value="${score > 1 ? 'off' : 'reboot'}"/></cluster_property_set>`;
	const {stack, record} = withCib('<crm_config>', `$&${set(1, '10s')}${set(2, '20s')}`);
	t.like(stack.fencing, {'stonith-timeout': '90s'});
	t.regex(record, /^dropped: Pacemaker leaves a fenced node powered off/m);
});

test('a resource without a disk gets none, so it starts on any node and loses no data', t => {
	const {text} = importFiles(FILES);
	t.like(judged(FILES).services?.['cache'], {storage: 'none', replication: undefined});
	const {result} = check(text ?? '');
	const restarts = result.consequences
		.flatMap(({outcome}) => outcome.disruptions)
		.filter(({ids, restartsOn}) => ids.includes('web') && restartsOn !== undefined);
	t.true(restarts.length > 0);
	t.true(restarts.every(({dataLostMs}) => dataLostMs === undefined));
	t.false(result.subjects.guests.some(({disks}) => disks === 'replicated'));
});

test('a fence agent’s `power_wait` is reported', t => {
	const {record} = withCib(
		/<nvpair [^>]*name="pcmk_host_list"/g,
		'<nvpair id="w" name="power_wait" value="4"/>$&',
	);
	t.regex(record, /power_wait/);
});

test('no check of storage traffic rests on the disk that stands for an unknown one', t => {
	const {unconfirmed = []} = imported(
		changed(FILES, [/type="Dummy"/g, 'type="Filesystem"'], /cib/),
	).spec;
	const question = unconfirmed.find(({text}) => text.startsWith('Where is the data'));
	t.true(question?.checks?.includes('ring-and-storage'));
});

test('a PDU has its own power, also as a later level, unless a BMC has to succeed with it', t => {
	const pdu = `<primitive id="pdu" class="stonith" type="fence_apc_snmp"/>`;
	const hasOwnPower = (...levels: readonly string[]) => {
		const lines = ['ash', 'birch'].flatMap(node =>
			levels.map(
				(devices, index) =>
					`<fencing-level id="${node}${index}" target="${node}" index="${index + 1}" devices="${devices.replace('bmc', `fence-${node}`)}"/>`,
			),
		);
		const files = changed(
			FILES,
			['<resources>', `<fencing-topology>${lines.join('')}</fencing-topology>$&${pdu}`],
			/cib/,
		);
		return judged(files).stack.fencing?.independentPower;
	};
	t.true(withCib(/fence_lab/g, 'fence_apc_snmp').stack.fencing?.independentPower);
	t.deepEqual(
		[hasOwnPower('bmc', 'pdu'), hasOwnPower('bmc'), hasOwnPower('bmc,pdu')],
		[true, undefined, undefined],
	);
});

test('a random delay is kept, and a priority delay only where resources have a priority', t => {
	t.like(withCib('name="pcmk_delay_base"', 'name="pcmk_delay_max"').stack.fencing, {
		pcmk_delay_max: {ash: '10s'},
	});
	const delay = '<nvpair id="x" name="priority-fencing-delay" value="15"/>';
	const files = changed(FILES, [/<cluster_property_set [^>]*>/g, `$&${delay}`], /cib/);
	const priority =
		'<meta_attributes id="m"><nvpair id="p" name="priority" value="1"/></meta_attributes>';
	const ranked = changed(
		files,
		[/(<primitive id="(?:address|cache|batch|probe)"[^>]*)\/>/g, `$1>${priority}</primitive>`],
		/cib/,
	);
	t.deepEqual(
		[files, ranked].map(one => judged(one).stack.fencing?.['priority-fencing-delay']),
		[undefined, '15s'],
	);
});
