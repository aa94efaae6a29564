/**
 * Stand-ins for `qm`, `pct` and `pvenode`, after qemu-server 9.2 (CLI/qm.pm, API2/Qemu.pm, QemuMigrate.pm), pve-container
 * (CLI/pct.pm, API2/LXC/Status.pm, LXC/Migrate.pm) and pve-manager (API2/Nodes.pm).
 */
import {earlyRefusal, move, partnersOf, ruleRefusal} from './migration.ts';
import {type Answer, optionsIn, printed, refused, unknown} from './paste.ts';
import {type Guest, hasStorage, isQuorate, noteHarm, type Site} from './site.ts';

const NO_QUORUM = 'cluster not ready - no quorum?';

const isVm = ({design}: Guest): boolean => design.kind === 'vm';
const titleOf = (guest: Guest): string => `${isVm(guest) ? 'VM' : 'CT'} ${guest.id}`;
const statusOf = ({isRunning}: Guest): string => (isRunning ? 'running' : 'stopped');

export function guestTool(site: Site, node: string, words: readonly string[]): Answer {
	const [tool, verb, id = ''] = words;
	const own = site.guests.filter(guest => guest.node === node && isVm(guest) === (tool === 'qm'));
	if (verb === 'list') {
		const stranger = tool === 'qm' ? '       900 stranger running' : '901 running stranger';
		return site.isDegraded ? printed(stranger) : listOf(own);
	}
	const guest = own.find(one => String(one.id) === id);
	return guest === undefined
		? refused(`Configuration file for '${id}' does not exist on ${node}`)
		: actOn(site, guest, words);
}

function actOn(site: Site, guest: Guest, words: readonly string[]): Answer {
	const [, verb = '', , target = ''] = words;
	switch (verb) {
		case 'status':
			return printed(`status: ${statusOf(guest)}`);
		case 'config':
			return printed(
				`hostname: ${guest.name}`,
				...(site.isDegraded ? ['dev0: /dev/dri/card0'] : []),
			);
		case 'start':
			return start(site, guest);
		case 'shutdown':
			return shutDown(site, guest, {
				timeoutSeconds: Number(optionsIn(words, ['timeout']).get('timeout') ?? 60),
				isForced: false,
			});
		case 'migrate':
			return migrate(site, guest, {
				target,
				options: optionsIn(
					words,
					isVm(guest) ? ['online', 'with-local-disks'] : ['restart', 'timeout'],
				),
			});
		default:
			return unknown(words);
	}
}

function listOf(guests: readonly Guest[]): Answer {
	if (guests.length === 0) return printed();
	const row = (...cells: readonly (readonly [string | number, number])[]): string =>
		cells.map(([text, width]) => String(text).padEnd(width)).join(' ');
	return guests.some(isVm)
		? printed(
				'      VMID NAME                 STATUS     MEM(MB)    BOOTDISK(GB) PID       ',
				...guests.map(guest =>
					row(
						[String(guest.id).padStart(10), 10],
						[guest.name, 20],
						[statusOf(guest), 10],
						[2048, 10],
						['       32.00', 12],
						[guest.isRunning ? 4711 : 0, 10],
					),
				),
			)
		: printed(
				'VMID       Status     Lock         Name                ',
				...guests.map(guest =>
					row([guest.id, 10], [statusOf(guest), 10], ['', 12], [guest.name, 20]),
				),
			);
}

/** For a guest under HA, these commands only leave a request, and return before the manager has acted. */
function request(site: Site, what: string, act: () => void): Answer {
	if (!isQuorate(site)) return refused(NO_QUORUM);
	site.ha.queue.push(act);
	return printed(`Requesting HA ${what}`);
}

function start(site: Site, guest: Guest): Answer {
	if (guest.isRunning && (!isVm(guest) || guest.wanted === null)) {
		return refused(`${titleOf(guest)} already running`);
	}
	if (guest.wanted !== null) {
		return request(site, `start for ${titleOf(guest)}`, () => (guest.wanted = 'started'));
	}
	if (!isQuorate(site)) return refused(NO_QUORUM);
	if (site.isStuck || !hasStorage(site, guest)) return refused('storage is not online');
	guest.isRunning = true;
	return printed();
}

type Shutdown = {readonly timeoutSeconds: number; readonly isForced: boolean};

function shutDown(site: Site, guest: Guest, shutdown: Shutdown): Answer {
	if (guest.traits.has('lock')) return refused('VM is locked (backup)');
	if (guest.traits.has('paused') && !shutdown.isForced)
		return refused('VM is paused - cannot shutdown');
	return askToShutDown(site, guest, shutdown);
}

/** The HA manager forces a VM's shutdown whatever the caller asked for (pve-ha-manager, Resources/PVEVM.pm). */
function askToShutDown(site: Site, guest: Guest, {timeoutSeconds, isForced}: Shutdown): Answer {
	const isTooSlow = guest.isRunning && guest.shutdownSeconds > timeoutSeconds;
	if (isTooSlow && (guest.wanted === null ? isForced : isVm(guest))) {
		site.harm.push(`${guest.name} was killed after ${timeoutSeconds} s`);
	}
	if (!guest.isRunning && !isVm(guest)) return refused(`${titleOf(guest)} not running`);
	if (guest.wanted !== null) {
		return request(site, `stop for ${titleOf(guest)}`, () => (guest.wanted = 'stopped'));
	}
	if ((guest.isRunning && site.isStuck) || (isTooSlow && !isForced))
		return refused('VM quit/powerdown failed - got timeout');
	guest.isRunning = false;
	return printed();
}

type Migration = {readonly target: string; readonly options: ReadonlyMap<string, string>};

function migrate(site: Site, guest: Guest, {target, options}: Migration): Answer {
	const lacks = (name: string): boolean => guest.isRunning && options.get(name) !== '1';
	const mode = isVm(guest) ? 'online' : 'restart';
	if (target === guest.node) return refused('target is local node.');
	if (!isQuorate(site)) return refused(NO_QUORUM);
	if (lacks(mode)) return refused(`can't migrate running guest without --${mode}`);
	const refusal =
		earlyRefusal(site, guest, {target, isForced: false}) ??
		(guest.wanted === null ? null : ruleRefusal(site, guest, target));
	return refusal === null ? startMigration(site, guest, {target, options}) : refused(refusal);
}

function startMigration(site: Site, guest: Guest, {target, options}: Migration): Answer {
	if (guest.wanted !== null) {
		return request(site, `migration for ${titleOf(guest)} to node ${target}`, () => {
			const elsewhere = partnersOf(site, guest).filter(({node}) => node !== target);
			for (const member of [guest, ...elsewhere]) move(site, member, target);
		});
	}
	if (
		isVm(guest) &&
		guest.design.storage === 'local' &&
		guest.isRunning &&
		!options.has('with-local-disks')
	) {
		return refused("can't live migrate attached local disks without with-local-disks option");
	}
	const failure = move(site, guest, target);
	return failure === null ? printed('migration finished successfully') : refused(failure);
}

/** Both go on after a guest that fails, and succeed all the same. Guests under HA count only where they are listed. */
export function pvenode(site: Site, node: string, words: readonly string[]): Answer {
	const [, verb] = words;
	if (verb !== 'startall' && verb !== 'stopall') return unknown(words);
	const options = optionsIn(
		words,
		verb === 'startall' ? ['vms', 'force'] : ['vms', 'force-stop', 'timeout'],
	);
	const listed = options
		.get('vms')
		?.split(/[,;\s]+/)
		.map(Number);
	const guests = site.guests.filter(
		guest => guest.node === node && (listed?.includes(guest.id) ?? guest.wanted === null),
	);
	const chosen =
		verb === 'stopall'
			? guests.filter(({isRunning}) => isRunning).reverse()
			: guests.filter(
					guest => !guest.isRunning && (guest.startsAtBoot || options.get('force') === '1'),
				);
	const shutdown = {
		timeoutSeconds: Number(options.get('timeout') ?? 180),
		isForced: options.get('force-stop') !== '0',
	};
	const outputs = chosen.map(guest => {
		const {output} = verb === 'stopall' ? shutDown(site, guest, shutdown) : start(site, guest);
		noteHarm(site);
		return output;
	});
	return {exitCode: 0, output: outputs.join('')};
}
