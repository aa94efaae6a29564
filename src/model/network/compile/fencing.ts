/** Pacemaker's fencing with every default resolved, and where each member's fence device can be reached. */
import type {DeviceId} from '../../../core/ids.ts';
import {parseDurationMs} from '../../../core/units.ts';
import {servingMachines} from '../../design/arrays.ts';
import {writtenDisks} from '../../design/storage.ts';
import type {ClusterMember, FenceDevice, Fencing} from '../cluster.types.ts';
import {hasHaManager} from '../queries/moved-guests.ts';
import {
	type Compilation,
	entryAt,
	isAlreadyReported,
	isKnown,
	reportKey,
	reportMistake,
} from './compilation.ts';
import type {DraftDevices} from './draft.types.ts';
import {isMapping} from '../../../core/ranges.ts';
import {listedNames} from './ends.ts';

const PATH = ['stack', 'fencing'];

/** sbd(8) and /etc/sysconfig/sbd: the watchdog's timeout, of which msgwait and stonith-watchdog-timeout are to be twice as much. */
const WATCHDOG = '5s';

/** pacemaker-schedulerd(7), stonith-timeout. */
const STONITH_TIMEOUT = '60s';

type Spec = NonNullable<Compilation['spec']['stack']['fencing']>;

export function compileFencing(
	compilation: Compilation,
	devices: DraftDevices,
	members: readonly ClusterMember[],
): Fencing | null {
	const {fencing: spec, preset} = compilation.spec.stack;
	if (spec === undefined) {
		return null;
	}
	checkStack(compilation, preset);
	const isEnabled = spec['stonith-enabled'] !== false;
	if (isEnabled && spec.agent === undefined) {
		reportKey(compilation, PATH, {
			code: 'fencing-without-device',
			message:
				'Pacemaker starts no guest while `stonith-enabled` is on and there is no fence device.',
			remedy: 'Name an `agent`, or write `stonith-enabled: false`.',
		});
	}
	const agent = isEnabled ? (spec.agent ?? null) : null;
	const watchdogMs = ms(spec.SBD_WATCHDOG_TIMEOUT ?? WATCHDOG);
	const assumed = spec['stonith-watchdog-timeout'];
	const priorityDelayMs = ms(spec['priority-fencing-delay']);
	checkDelayedNodes(compilation, spec, members);
	return {
		agent,
		devices: members.map(({device: member}) => {
			const at = placeOf(compilation, devices, {spec, agent, member});
			const isAtProvider = at.some(name => entryAt(compilation.spec.providers, name) !== undefined);
			return {
				member,
				at,
				sharesPower: agent === 'fence_ipmilan' && !(spec.independentPower ?? isAtProvider),
				...delaysOf(spec, member),
			};
		}),
		disk: diskOf(compilation, spec),
		watchdogMs,
		assumedAfterMs: assumed === undefined ? 2 * watchdogMs : ms(assumed),
		...(priorityDelayMs > 0 && {priorityDelayMs}),
		timeoutMs: ms(spec['stonith-timeout'] ?? STONITH_TIMEOUT),
		withoutQuorum: spec['no-quorum-policy'] ?? 'stop',
	};
}

const ms = (text: string | undefined): number => parseDurationMs(text ?? '0s') ?? 0;

const DELAY_KEYS = ['pcmk_delay_base', 'pcmk_delay_max'] as const;

function checkDelayedNodes(
	compilation: Compilation,
	spec: Spec,
	members: readonly ClusterMember[],
): void {
	for (const key of DELAY_KEYS) {
		const delay = spec[key];
		for (const node of listedNames({names: isMapping(delay) ? delay : [], path: [...PATH, key]})) {
			isKnown(compilation, {
				...node,
				what: 'a node',
				candidates: members.map(({device}) => device),
			});
		}
	}
}

/** The maximum includes the base, and cuts a longer one short (daemons/fenced/fenced_commands.c, schedule_stonith_command). */
function delaysOf(spec: Spec, member: DeviceId): Pick<FenceDevice, 'delayMs' | 'delayMsMax'> {
	const [baseMs = 0, maxMs = 0] = DELAY_KEYS.map(key => spec[key]).map(delay =>
		ms(typeof delay === 'string' ? delay : entryAt(delay, member)),
	);
	return maxMs > baseMs ? {delayMs: baseMs, delayMsMax: maxMs} : {delayMs: maxMs || baseMs};
}

function diskOf(compilation: Compilation, {agent, disk}: Spec): Fencing['disk'] {
	const found = writtenDisks(compilation.spec).find(({name}) => name === disk);
	return agent === 'fence_sbd' && found !== undefined ? `${found.kind}:${found.name}` : null;
}

function checkStack(compilation: Compilation, preset: string): void {
	if (hasHaManager(preset)) {
		reportKey(compilation, PATH, {
			code: 'fencing-of-another-stack',
			message: 'Proxmox VE has no Pacemaker: its nodes are fenced by their own watchdogs.',
			remedy: 'Leave `fencing` out.',
		});
	}
	if (compilation.spec.stack.haFencing !== undefined) {
		reportKey(compilation, ['stack', 'haFencing'], {
			code: 'fencing-twice',
			message: '`fencing` already defines how nodes are fenced.',
			remedy: 'Leave `haFencing` out.',
		});
	}
}

type Place = {
	readonly spec: Spec;
	readonly agent: Fencing['agent'];
	readonly member: DeviceId;
};

/** Returns the devices at which a member can be fenced: those with sbd's disk, or the switch of its BMC. Other agents need none. */
function placeOf(
	compilation: Compilation,
	devices: DraftDevices,
	{spec, agent, member}: Place,
): readonly DeviceId[] {
	const names =
		agent === 'fence_sbd'
			? targetsOf(compilation, spec)
			: agent === 'fence_ipmilan'
				? [switchOf(compilation, devices, {spec, member})]
				: [];
	return names.flatMap(name => devices.get(name ?? '')?.id ?? []);
}

/** The machine that has sbd's disk, or the controllers of its array. */
function targetsOf(compilation: Compilation, {disk}: Spec): readonly (string | undefined)[] {
	const disks = writtenDisks(compilation.spec);
	const path = [...PATH, disk === undefined ? 'agent' : 'disk'];
	if (!isAlreadyReported(compilation, path)) {
		const what = 'a shared disk under `iscsi`, `nvme`, `fc` or `sas`, which `fence_sbd` needs';
		isKnown(compilation, {name: disk ?? '', path, what, candidates: disks.map(({name}) => name)});
	}
	const target = disks.find(({name}) => name === disk)?.disk.target ?? [];
	return servingMachines(compilation.spec, [target].flat());
}

function switchOf(
	compilation: Compilation,
	devices: DraftDevices,
	{spec: {at}, member}: Pick<Place, 'spec' | 'member'>,
): string | undefined {
	const name = typeof at === 'string' ? at : entryAt(at, member);
	const path = [...PATH, at === undefined ? 'agent' : 'at'];
	if (isAlreadyReported(compilation, path)) {
		return undefined;
	}
	if (name === undefined) {
		reportMistake(compilation, path, {
			code: 'fence-device-nowhere',
			message: `The design does not say where the fence device of \`${member}\` can be reached.`,
			remedy: 'Name the switch that it is connected to under `at`.',
		});
		return undefined;
	}
	isKnown(compilation, {
		name,
		path: typeof at === 'string' ? path : [...path, member],
		what: 'a switch, router or provider',
		candidates: [...devices.keys()],
	});
	return name;
}
