/** The runbook's step for virtual IPs. keepalived uses its package's unit, and ucarp gets a unit for each address. */
import {uniq} from 'es-toolkit/array';
import type {DeviceId} from '../../../core/ids.ts';
import {type FirewallPair, firewallPairs} from '../../../model/network/queries/firewall-pairs.ts';
import type {AddressHolder, FloatingAddress} from '../../../model/network/workload.types.ts';
import {
	fileText,
	formatNameRanges,
	runEach,
	serviceUnit,
	when,
	enabledAndRestarted,
} from '../../procedures/blocks.ts';
import {instruction} from '../../procedures/shell.ts';
import {afterInterfaces} from '../boot-order.ts';
import type {ExportContext, ServerFile, SetupStep} from '../export.types.ts';
import {devicesOfEnds} from '../../../model/workload/storage/kind.ts';
import {addressesOf} from '../../procedures/servers.ts';
import {filesOfSet} from '../step-parts.ts';

type Held = {readonly address: FloatingAddress; readonly holder: AddressHolder};

const SET = 'addresses';

/**
 * Both daemons exit if their interface is missing, and ucarp also exits, without an error, when it goes down (carp.c, docarp).
 * With this pause, systemd never reaches its limit of five starts in 10 s.
 */
const KEEP_RUNNING = ['Restart=always', 'RestartSec=5'];

/** ucarp's key has 20 bytes, and it counts the final zero (carp.c). */
const UCARP_PASSWORD_LENGTH_MAX = 19;

export function virtualIpsStep(context: ExportContext): SetupStep | null {
	const {network} = context;
	const {addresses} = network.workload;
	const all = addresses.flatMap(address => address.holders.map(holder => ({address, holder})));
	if (all.length === 0) {
		return null;
	}
	const devices = uniq(all.map(({holder}) => holder.device));
	const held = (device: DeviceId, kind: FloatingAddress['kind']): readonly Held[] =>
		all.filter(({address, holder}) => holder.device === device && address.kind === kind);
	return {
		title: 'Virtual IPs',
		left: [
			...addresses
				.filter(({kind}) => kind === 'ucarp')
				.map(
					({name, holders}) =>
						`Write one password of at most ${UCARP_PASSWORD_LENGTH_MAX} characters ` +
						`into \`private/PASSWORD-OF-${name}\` on ${formatNameRanges(devicesOfEnds(holders))}.`,
				),
			...firewallPairs(network).flatMap(firewallsLeft),
		],
		packages: all.map(({address, holder}) => ({on: [holder.device], names: [address.kind]})),
		files: devices.flatMap(device => [
			...keepalivedFiles(context, device, held(device, 'keepalived')),
			...held(device, 'ucarp').flatMap(heldAddress => ucarpFiles(context, heldAddress)),
		]),
		commands: runEach(devices, device => {
			const units = [
				...when(held(device, 'keepalived').length > 0, 'keepalived'),
				...held(device, 'ucarp').map(({address}) => `ucarp-${address.name}`),
			].join(' ');
			return [
				`sh apply.sh install ${SET}`,
				'systemctl daemon-reload',
				...enabledAndRestarted(units),
			];
		}),
		check: instruction(
			`\`ip -br address\` shows ${formatNameRanges(addressesOf(addresses))} on exactly one server.`,
		),
	};
}

function firewallsLeft({
	inside,
	outside,
	sharesOneLine,
	outsideAddress,
}: FirewallPair): readonly string[] {
	const names = formatNameRanges(devicesOfEnds(outside));
	const shared = outsideAddress?.address ?? 'an outside address that both share';
	return [
		...when(
			sharesOneLine,
			`On ${names}, use ${shared} for NAT and for what users connect to, and synchronise the connection states (conntrackd, pfsync).`,
		),
		...when(
			inside.holders.some(({probe}) => probe !== null),
			`keepalived on ${names} pings each line’s gateway. Where that is your own modem, put an address beyond the line into \`keepalived.conf\` instead.`,
		),
	];
}

function keepalivedFiles(
	{network, lab}: ExportContext,
	device: DeviceId,
	held: readonly Held[],
): readonly ServerFile[] {
	const text = held
		.flatMap(({address, holder}) => lab.addressFiles(address, holder).map(({content}) => content))
		.join('\n');
	const ports = held.flatMap(({holder}) => [
		holder,
		...holder.tracked.map(port => ({device, port})),
	]);
	const dropIn = ['[Unit]', ...afterInterfaces(network, ports), '[Service]', ...KEEP_RUNNING];
	return held.length === 0
		? []
		: filesOfSet(device, SET, [
				['/etc/keepalived/keepalived.conf', text],
				['/etc/systemd/system/keepalived.service.d/interfaces.conf', fileText(dropIn)],
			]);
}

function ucarpFiles({network, lab}: ExportContext, {address, holder}: Held): readonly ServerFile[] {
	const {name} = address;
	const password = `/etc/ringproof/${name}.password`;
	const command = lab
		.addressCommand(address, holder)
		.map(word => (word.startsWith('--pass=') ? `--passfile=${password}` : word));
	const unit = serviceUnit(`Virtual IP ${name}`, `/usr/sbin/${command.join(' ')}`, {
		unit: afterInterfaces(network, [holder]),
		service: KEEP_RUNNING,
	});
	return filesOfSet(holder.device, SET, [
		...lab
			.addressFiles(address, holder)
			.map(({path, content, mode}) => [path, content, mode] as const),
		[password, `<PASSWORD-OF-${name}>\n`, 0o600],
		[`/etc/systemd/system/ucarp-${name}.service`, unit],
	]);
}
