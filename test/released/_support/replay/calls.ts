/** The calls that are recorded of a release and replayed. After a change here, record both releases again. */
import {readFileSync} from 'node:fs';
import {parse} from 'yaml';
import type * as Ringproof from '../../../../src/app/index.ts';

/** `prepareInputs` in `make-calls.ts` says where the files come from. */
const gallery = (name: string): string => `ad4ad552/topology/gallery/${name}.yaml`;
const MINI_PCS = gallery('three-mini-pcs');
const PAIR = gallery('two-nodes-and-a-pi');
const SAN = gallery('san-two-controllers');
const VPN = 'ad4ad552/topology/openvpn-two-node.yaml';

const SIMULATED = '--engine simulator --seed 1 --json';

const CHECKED = [
	'company-san',
	'drbd-pair',
	'five-nodes-two-switches',
	'full-mesh-ceph',
	'gluster-pair-arbiter',
	'old-pcs',
	'rented-wireguard',
	'san-two-controllers',
	'site-to-site-vpn',
	'stretched-ceph',
	'three-mini-pcs',
	'two-firewalls',
	'two-nodes-and-a-pi',
	'two-rooms',
	'two-sites-10ms',
];

/** The words of each command line. `> FILE` saves its output for a later one. */
export const COMMAND_LINES: readonly string[] = [
	'init --yes -o default.yaml',
	'init --nodes 3 --network redundant --storage ceph --purpose company-ha --yes -o ceph.yaml',
	'init --nodes 2 --where rented --vpn tinc --yes -o rented.yaml',
	'init --nodes 1 --yes -o refused.yaml',

	...CHECKED.map(name => `check ${gallery(name)} --json`),
	`check ${VPN} --json`,
	'check office.yaml --json',
	'check office.yaml --strict',
	`check ${gallery('two-sites-10ms')} --max-rtt 2ms`,
	`check ${MINI_PCS} ${PAIR} --quiet`,
	'check misspelt.yaml --json',
	'check missing.yaml',
	'check office.yaml --no-such-flag',

	`prove office.yaml ${SIMULATED} --out office > baseline.json`,
	`prove ${PAIR} ${SIMULATED} --out pair`,
	`prove ${VPN} ${SIMULATED}`,
	`prove ${MINI_PCS} --quick ${SIMULATED}`,
	`prove ${SAN} --scenario controller-down ${SIMULATED}`,
	`prove ${gallery('drbd-pair')} --scenario split-brain ${SIMULATED}`,
	`prove ${gallery('gluster-pair-arbiter')} --scenario node-crash ${SIMULATED}`,
	`prove ${gallery('two-rooms')} --scenario site-down ${SIMULATED}`,
	`prove ${MINI_PCS} --scenario rolling-reboot ${SIMULATED}`,
	`prove ${MINI_PCS} --scenario plan-ad4ad552.yaml ${SIMULATED}`,
	`prove office.yaml --scenario any-node-dies.yaml --seeds 2 ${SIMULATED} --out tested > tested.json`,
	`prove ${MINI_PCS} --scenario any-node-dies.yaml ${SIMULATED}`,
	`prove office.yaml --scenario switch-goes-unnoticed.yaml ${SIMULATED}`,
	`prove ${PAIR} --scenario week-long-ramp.yaml ${SIMULATED}`,
	`prove office.yaml --scenario no-such-scenario ${SIMULATED}`,
	`prove office.yaml --baseline baseline.json ${SIMULATED}`,
	`prove without-ha.yaml --baseline baseline.json ${SIMULATED}`,
	`prove accepted.yaml --baseline baseline.json ${SIMULATED}`,
	`prove without-ha.yaml --scenario any-node-dies.yaml --seeds 2 --baseline tested.json ${SIMULATED}`,
	`prove office.yaml --scenario node-crash --against target-branch ${SIMULATED}`,
	`prove run-ad4ad552/design.yaml --baseline run-ad4ad552/result.json ${SIMULATED}`,

	'advise office.yaml --workers 1 --json --apply advised.yaml',
	`advise ${VPN} --workers 1 --json`,
	`advise ${gallery('five-nodes-two-switches')} --alone --workers 1 --json`,

	`compare ${MINI_PCS} ${PAIR} --static --json`,
	'compare office.yaml without-ha.yaml --static --json',
	'compare office/latest pair/latest --json',

	'explore office.yaml --depth 1 --workers 1 --json',
	`explore ${PAIR} --simulate none --workers 1 --json`,
	`explore ${VPN} --depth 1 --random 4 --seed 7 --workers 1 --json`,
	'merge journal-1.ndjson journal-2.ndjson --json',

	'ping pinged.yaml ping.txt --between pve1 pve2 --json',
	'ping pinged.yaml corosync.conf --between pve1 pve2 --json',

	'export office.yaml --out exported/office',
	`export ${SAN} --out exported/san`,
	`export ${gallery('rented-wireguard')} --out exported/rented`,
	`export ${gallery('drbd-pair')} --out exported/drbd`,

	'import reports/grove --switches 1 --purpose home --json -o grove.yaml',
	'import reports/office --json -o imported.yaml',
	'import reports/rented --json',
	'import audit/pacemaker --json',
	'import corosync.conf --json',
	'import ping.txt --json',

	'audit grove.yaml reports/grove --json',
	'audit office.yaml reports/grove --json',
	'audit design.yaml corosync.conf --json',

	'plan office.yaml --stop pve2 --json',
	'plan office.yaml --stop pve2 --down pve3 --json',
	`plan ${MINI_PCS} --rolling nodes --json`,
	`plan ${SAN} --rolling switches --no-simulate --json`,
	`plan ${PAIR} --shutdown --json`,
	'plan office.yaml without-ha.yaml --no-simulate --json',

	'explain logs/all-reset --json',
	'explain logs/all-reset --design office.yaml --json',
	'explain logs/journal/short-iso.log --mask --json',

	'report office/latest --format sarif',
	'report run-ad4ad552 --format json',
	'report tested/latest --format junit',
	'report office/latest --format no-such-format',
	'recheck office/latest --json',
	'recheck tested/latest --json',
	'recheck run-ad4ad552 --strict --json',

	// `released.test.ts` holds the keys of the schemas.
	'schema scenario > scenario.schema.json',
	'completion bash',
	'help prove',
];

const read = (file: string): string => readFileSync(file, 'utf8');
const files = (...names: string[]) => names.map(name => ({name, text: read(name)}));
const GROVE = ['alder', 'birch', 'cedar'].map(name => `reports/grove/${name}.txt`);

/** Each returns the part of the answer that is data. */
export const LIBRARY_CALLS: Readonly<Record<string, (library: typeof Ringproof) => unknown>> = {
	'check()': ({check, openDesign}) => check(openDesign(read(MINI_PCS))).result,
	'check() of a mistake': ({check}) => check(read('misspelt.yaml')),
	'prove()': async ({prove, loadScenario}) => {
		const scenario = loadScenario(read('any-node-dies.yaml'), 'any-node-dies.yaml');
		return (await prove(read(PAIR), {scenario})).result;
	},
	'recheck()': async ({prove, recheck, findScenario}) =>
		recheck(await prove(read('office.yaml'), {scenarios: [findScenario('node-crash')]})).result,
	'report()': async ({check, report}) =>
		JSON.parse(await report(check(read(PAIR)), 'sarif')) as unknown,
	'compare()': ({check, compare}) => compare(check(read(PAIR)).result, check(read(VPN)).result),
	'advise()': ({advise}) => advise(read(VPN), {alone: true}),
	'explore()': async ({explore}) =>
		(await explore(read(MINI_PCS), {depth: 1, simulate: 'none'})).exploration,
	'init()': ({init}) => init({nodes: 3, storage: 'zfs', purpose: 'home-ha'}),
	'addPing()': async ({addPing}) => {
		const {design, ...rest} = await addPing(read('office.yaml'), read('ping.txt'), {
			between: ['pve1', 'pve2'],
		});
		return {...rest, writtenDesign: parse(design.text) as unknown};
	},
	'exportDesign()': ({exportDesign}) => ({files: exportDesign(read(PAIR))}),
	'importFiles()': ({importFiles}) => importFiles(files(...GROVE)),
	'audit()': ({audit}) => audit(read('design.yaml'), files('corosync.conf')),
	'plan() and renderPlan()': async ({plan, renderPlan}) =>
		JSON.parse(await renderPlan(await plan(read(PAIR), {stop: 'pve1'}), 'json')) as unknown,
	'explain()': async ({explain}) =>
		(await explain(files('logs/all-reset/pve1.log', 'logs/all-reset/pve2.log'))).explanation,
};
