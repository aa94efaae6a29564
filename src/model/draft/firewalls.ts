/** The firewalls' lines to the internet, and the addresses that a pair shares. */
import type {CableSpec, InterfaceSpec} from '../design/design.types.ts';
import {EXAMPLES} from '../network/placeholders.ts';
import type {Notes} from './import-notes.ts';
import type {Answers} from './answers.types.ts';
import {draftFirewalls} from './machines.ts';
import {SLOW_RATE} from './rates.ts';
import type {DraftWiring} from './wiring.types.ts';

/** The small switch at which a pair shares one line. */
export const WAN_SWITCH = 'wan-switch';

/** RFC 5737's networks for documentation, one for each line. */
const WAN_NETS = ['198.51.100', '203.0.113'];

const wanOn = (line: number, host: number): InterfaceSpec => ({
	address: `${WAN_NETS[line] ?? ''}.${host}/29`,
	gateway: `${WAN_NETS[line] ?? ''}.1`,
});

export const sharesOneLine = ({firewall, uplinks}: Answers): boolean =>
	firewall === 'pair' && uplinks === 'one';

export function withUplinks(
	wiring: DraftWiring,
	answers: Answers,
	{questions}: Notes,
): DraftWiring {
	const names = draftFirewalls(answers).map(({name}) => name);
	if (names.length === 0) {
		return wiring;
	}
	questions.push({
		weight: 1,
		text: `Which addresses and speed does the line to the internet have? ${EXAMPLES.mark}`,
		path: ['uplinks'],
	});
	if (names.length > 1 && !sharesOneLine(answers)) {
		const text =
			'Do users reach the guests over either line, without delay? That is assumed; it takes DNS failover, BGP or a VPN.';
		questions.push({weight: 2, text, path: ['uplinks']});
	}
	const servers = structuredClone(wiring.servers);
	for (const [index, name] of names.entries()) {
		const wan = sharesOneLine(answers) ? wanOn(0, 2 + index) : wanOn(index, 2);
		Object.assign(servers[name]?.interfaces ?? {}, {wan});
	}
	const ends = names.map(name => `${name}.wan`);
	return {
		...wiring,
		providers: {internet: {preset: 'internet'}},
		servers,
		...(sharesOneLine(answers) && withWanSwitch(wiring, names)),
		uplinks: Object.fromEntries(
			(sharesOneLine(answers) ? [WAN_SWITCH] : ends).map((from, index) => [
				`uplink${index + 1}`,
				{from, to: 'internet', rate: SLOW_RATE},
			]),
		),
		...(names.length > 1 && {addresses: sharedAddresses(answers)}),
	};
}

/** Adds the switch of a shared line at the first firewall's site, with a cable to each firewall. */
function withWanSwitch(
	{servers, switches, cables}: DraftWiring,
	firewalls: readonly string[],
): Pick<DraftWiring, 'switches' | 'cables'> {
	const {site} = servers[firewalls[0] ?? ''] ?? {};
	const toSwitch = firewalls.map((name): [string, CableSpec] => [
		`${name}-wan`,
		{ends: [`${name}.wan`, WAN_SWITCH], rate: SLOW_RATE},
	]);
	return {
		switches: {...switches, [WAN_SWITCH]: {kind: 'unmanaged', ...(site !== undefined && {site})}},
		cables: {...cables, ...Object.fromEntries(toSwitch)},
	};
}

/**
 * Returns a pair's virtual IPs. On one line, users need an outside address that moves with the inside one. On two lines, each firewall probes
 * its own, because a line can die with its link up.
 */
function sharedAddresses(answers: Answers): DraftWiring['addresses'] {
	const shared = (address: string, over: string, track: string) => ({
		kind: 'keepalived' as const,
		address,
		over,
		track,
		holders: {fw1: {priority: 150}, fw2: {priority: 100}},
	});
	const vip = shared('10.0.0.1/24', 'eth0', 'wan');
	return sharesOneLine(answers)
		? {vip, 'wan-vip': shared(`${WAN_NETS[0] ?? ''}.4/29`, 'wan', 'eth0')}
		: {vip: {...vip, probe: true}};
}
