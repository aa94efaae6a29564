/**
 * Machines that are folders. The shell and its text tools are real. Nothing else of this machine is on the PATH, and a path such as
 * /root/list is the one thing of a box that is changed: it leads into the machine's folder.
 */
import {execFileSync} from 'node:child_process';
import {mkdirSync, readdirSync, readFileSync, rmSync, symlinkSync, writeFileSync} from 'node:fs';
import {dirname, join} from 'node:path';
import {configurableServersOf} from '../../../src/operations/procedures/servers.ts';
import {memberIds} from '../../../src/model/network/queries/lookup.ts';
import {configurationOf, tiersOf} from './migration.ts';
import {openTerminal, RELAY} from './paste.ts';
import type {Stage, Step} from './rehearse.ts';
import {isOn, noteHarm, type Site, stateOf} from './site.ts';
import {boot, call, letTimePass, PROGRAMS} from './system.ts';

const TOOLS = 'awk basename cat cut flock grep head paste rm sed sort tee touch tr wc xargs';

const RULES_STEP = /^Take (\S+) out of the HA rules$/;

export function standInStage(site: Site, folder: string): Stage & Disposable {
	const bin = join(folder, 'bin');
	mkdirSync(bin, {recursive: true});
	const paths = execFileSync('bash', ['-c', `type -P ${TOOLS}`], {encoding: 'utf8'});
	for (const path of paths.trim().split('\n'))
		symlinkSync(path, join(bin, path.replace(/.*\//, '')));
	for (const name of Object.keys(PROGRAMS)) writeFileSync(join(bin, name), RELAY, {mode: 0o755});
	const machines = configurableServersOf(site.network).map(({id}) => id);
	for (const machine of machines) mkdirSync(join(folder, machine, 'root'), {recursive: true});
	const writeRules = (): void => {
		const ruled = site.guests.filter(({design}) => design.nodeRule !== 'none');
		const lists = [
			...ruled.map(guest => tiersOf(site, guest).flat()),
			...(site.isDegraded ? [machines] : []),
		];
		const text = lists.map(nodes => `\tnodes ${nodes.join()}\n`).join('');
		for (const machine of machines) {
			mkdirSync(join(folder, machine, 'etc/pve/ha'), {recursive: true});
			writeFileSync(join(folder, machine, 'etc/pve/ha/rules.cfg'), text);
		}
	};
	writeRules();
	const writeGuests = (machine: string): void => {
		rmSync(join(folder, machine, 'etc/pve/nodes'), {recursive: true, force: true});
		for (const guest of site.guests) {
			const file = join(folder, machine, configurationOf(guest));
			mkdirSync(dirname(file), {recursive: true});
			writeFileSync(file, `${guest.design.kind === 'vm' ? 'name' : 'hostname'}: ${guest.name}\n`);
		}
	};
	const common = commonParts(site);
	/** As a set of lines, since a list of guests may name one twice. */
	const filesOf = (machine: string): readonly string[] =>
		readdirSync(join(folder, machine, 'root')).map(name => {
			const lines = new Set(readFileSync(join(folder, machine, 'root', name), 'utf8').split('\n'));
			return `${machine} has ${name}: ${[...lines].sort().join(' ')}`;
		});
	const terminal = openTerminal(['env', '-i', `PATH=${bin}`, `RELAY_LOCK=${folder}/lock`]);
	return {
		[Symbol.dispose]: terminal.close,
		unmet: common.unmet,
		degradesEverything: true,
		byHand: async (step, direction) => {
			await common.byHand(step, direction);
			if (RULES_STEP.test(step.title)) writeRules();
		},
		paste: (machine, text) => {
			if (text.includes('/etc/pve/nodes/')) writeGuests(machine);
			return isOn(site, machine)
				? terminal.paste(
						`cd ${folder}/${machine}/root\n${text.replaceAll(/(?<![\w/])\/(root|etc|proc|var|run|tmp)\//g, `${folder}/${machine}$&`)}`,
						words => call(site, machine, words),
					)
				: Promise.resolve(null);
		},
		wait: () => {
			letTimePass(site);
			return Promise.resolve();
		},
		state: () => Promise.resolve([...stateOf(site), ...machines.flatMap(filesOf)]),
		during: async (trouble, work) => {
			const flag = trouble === 'stuck' ? 'isStuck' : 'isDegraded';
			site[flag] = true;
			writeRules();
			await work();
			site[flag] = false;
			writeRules();
			return true;
		},
	};
}

/** Power buttons, which the step's scenario tells of, and the reading of checks. */
export function commonParts(site: Site): Pick<Stage, 'byHand' | 'unmet'> {
	const stopped = new Map<unknown, readonly string[]>();
	const hasShell = (machine: string): boolean =>
		configurableServersOf(site.network).some(({id}) => id === machine);
	const byHand: Stage['byHand'] = (step, direction) => {
		for (const {fault, target, id, heal} of step.scenario) {
			if (fault === 'node-stop') stopped.set(id, machinesIn(site, target));
			for (const machine of stopped.get(direction === 'back' ? id : heal) ?? [])
				boot(site, machine);
			const buttons =
				direction === 'forwards' ? (stopped.get(id) ?? []).filter(one => !hasShell(one)) : [];
			for (const machine of buttons) site.off.add(machine);
		}
		editRules(site, step, direction);
		if (step.title.startsWith('Switch off the network and the power')) {
			const on = site.network.devices.filter(({kind, id}) => kind === 'server' && isOn(site, id));
			site.harm.push(...on.map(({id}) => `the power was cut under ${id}`));
		}
		noteHarm(site);
		return Promise.resolve();
	};
	return {byHand, unmet};
}

function editRules({ha}: Site, {title}: Step, direction: 'forwards' | 'back'): void {
	const [, node] = RULES_STEP.exec(title) ?? [];
	if (node !== undefined) ha.takenOutOfRules[direction === 'back' ? 'delete' : 'add'](node);
}

/** `members`, `node:pve1` or `node:pve1..3`, or a list of these. */
function machinesIn({network}: Site, target: unknown): readonly string[] {
	return [target].flat().flatMap((selector): readonly string[] => {
		const name = String(selector).replace('node:', '');
		const [, stem, first, last] = /^(.*?)(\d+)\.\.(\d+)$/.exec(name) ?? [];
		if (name === 'members') return memberIds(network);
		return stem === undefined
			? [name]
			: Array.from(
					{length: Number(last) - Number(first) + 1},
					(_, index) => `${stem}${Number(first) + index}`,
				);
	});
}

/** What a check's text says, and how the output has to look then. */
const PROMISES: readonly (readonly [said: RegExp, isShown: (output: string) => boolean])[] = [
	[/No guest is `running`|Every guest is `stopped`\./, output => !/\brunning\b/.test(output)],
	[/is `Stopped`/, output => !output.includes('Started')],
	[/is `Started`/, output => !output.includes('Stopped')],
	[/says `disarmed`/, output => /^fencing disarmed/m.test(output)],
	[/no guest is frozen/, output => !output.includes(', freeze)')],
	[/Both are `inactive`/, output => !/^active/m.test(output)],
	[/(is|are) quorate/i, output => /^Quorate: +Yes/m.test(output) && !/^Quorate: +No/m.test(output)],
	[
		/all votes are there/i,
		output => /^Expected votes: +(\d+)$[^]*^Total votes: +\1$/m.test(output),
	],
	[/`connected`/, output => !/enabled( mtu|$)/m.test(output)],
	[/`active\+clean`/, output => output.includes('active+clean') && !output.includes('degraded')],
	[/replication job is `OK`/, output => !/ local\/.* (?!OK$)\S+$/m.test(output)],
	[/master is `?active/, output => /^master \S+ \(active/m.test(output)],
	[
		/`local_resources` is empty/,
		output => !/local_resources: \[\w|unavailable_|refused/.test(output),
	],
	[/Each of them is `running`/, output => !/\bstopped\b/.test(output)],
	[/started on a node that stays/, output => !/^service .* (?!started\))\w+\)$/m.test(output)],
	[/No guest is left on/, output => !/\b(running|stopped)\b/.test(output)],
	[/warns of the flag/, output => /noout/i.test(output)],
	[/`reload_status` is 1/, output => !/reload_status .* = (?!1$)/m.test(output)],
	[
		/`\[pass\]`/,
		output => /^iface.*\n\s*(address|mtu).*\[pass\]/m.test(output) && !output.includes('[fail]'),
	],
	[/answers\.|get through/, output => !/FAILED|100% packet loss/.test(output)],
];

const unmet = ({check}: Step, output: string): readonly string[] =>
	PROMISES.flatMap(([said, isShown]) =>
		isShown(output) ? [] : (said.exec(check.text)?.[0] ?? []),
	);
