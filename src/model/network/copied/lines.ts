/**
 * Reads the lines of /etc/network/interfaces that a design copies for the export. A setting in them is one of these:
 *
 *   read        It counts like the key of the same meaning, or has no effect on a failover.
 *   overruled   A key or an earlier line says otherwise. The export leaves it out, so that the node gets what was tested.
 *   untested    It may change a failover, and is not modelled. The failures that it touches have no answer.
 */
import type {DesignSpec, ServerSpec} from '../../design/design.types.ts';
import {type DeviceId, deviceId} from '../../../core/ids.ts';
import type {UntestedLine} from '../network.types.ts';
import {getOrCreate} from '../../../core/get-or-create.ts';
import {type InterfaceSettings, isHarmless, isOfLayerTwo, readSetting} from './settings.ts';
import {interfaceLinesOf, ovsWordsOf, spelledAlike} from './syntax.ts';

type CopiedLines = {
	readonly settings: InterfaceSettings;
	/** The lines without their overruled settings. */
	readonly lines: readonly string[];
	readonly untested: readonly string[];
	/** The settings that no model reads, and that are not known to be harmless. They include the untested ones. */
	readonly unread: readonly string[];
};

/** Returns the design with its copied settings as keys, and the untested ones, each with its interface. */
export function withCopiedSettings(spec: DesignSpec): {
	spec: DesignSpec;
	untested: readonly UntestedLine[];
} {
	const named = new Map<string, UntestedLine & {servers: DeviceId[]}>();
	const servers = Object.entries(spec.servers).map(([id, server]) => {
		const interfaces = Object.keys(server.interfaces).map(name => {
			const {settings, untested} = readCopiedLines(server, name);
			for (const setting of untested) {
				getOrCreate(named, `${name} ${setting}`, () => ({
					setting,
					port: name,
					servers: [],
				})).servers.push(deviceId(id));
			}
			return [name, settings] as const;
		});
		return [id, {...server, interfaces: Object.fromEntries(interfaces)}] as const;
	});
	return {spec: {...spec, servers: Object.fromEntries(servers)}, untested: [...named.values()]};
}

export function readCopiedLines({interfaces, extraStanzas}: ServerSpec, name: string): CopiedLines {
	const spec = interfaces[name] ?? {};
	const copied = [
		...(spec.extraLines ?? []),
		...[...new Set(extraStanzas)]
			.map(interfaceLinesOf)
			.flatMap(stanza => (stanza?.name === name ? stanza.options : [])),
	];
	const bridge = Object.values(interfaces).find(
		other =>
			other.implementation === 'openvswitch' &&
			(other === spec ||
				other === interfaces[spec.of ?? ''] ||
				other.ports?.includes(name) === true),
	);
	let settings: InterfaceSettings =
		bridge === undefined ? spec : {...spec, isOvs: true, hasLacp: runsLacp(spec, copied, name)};
	const unread: string[] = [];
	const isKept = (text: string): boolean => {
		const setting = spelledAlike(text);
		const meaning = readSetting(setting, settings, bridge?.vlans?.[name]);
		if (meaning === 'overruled' || contradicts(settings, meaning ?? {})) {
			return false;
		}
		settings = {...settings, ...meaning};
		if (meaning === null && !isHarmless(setting)) {
			unread.push(text.trim());
		}
		return true;
	};
	const lines = copied.flatMap(line => {
		const [head, words] = ovsWordsOf(line, name) ?? [];
		if (words === undefined) {
			return isKept(line) ? line : [];
		}
		const kept = words.filter(isKept);
		return kept.length === 0 ? [] : [head, ...kept].join(' ');
	});
	return {
		settings,
		lines,
		unread,
		untested: unread.filter(text => isOfLayerTwo(spelledAlike(text))),
	};
}

/** Lists all copied text whose effect is unknown, each with its server. A bridge without ports or addresses has none. */
export const listUnreadLines = ({servers}: DesignSpec): readonly string[] =>
	Object.entries(servers).flatMap(([id, server]) => {
		const names = Object.keys(server.interfaces);
		const stanzas = (server.extraStanzas ?? []).filter(text => {
			const stanza = interfaceLinesOf(text);
			return (
				stanza === null ||
				!(names.includes(stanza.name) || stanza.options.map(spelledAlike).every(isOfLoneBridge))
			);
		});
		const lines = names.flatMap(name =>
			readCopiedLines(server, name).unread.map(text => `${name} ${text}`),
		);
		return [...lines, ...stanzas].map(text => `${id} ${text}`);
	});

const isOfLoneBridge = (setting: string): boolean =>
	isHarmless(setting) || /^bridge-(ports none|stp (off|no))$/.test(setting);

const contradicts = (known: Record<string, unknown>, meaning: InterfaceSettings): boolean =>
	Object.entries(meaning).some(([key, value]) => (known[key] ?? value) !== value);

/** Open vSwitch needs LACP in balance-tcp, and can run it in its other modes. A line that names another mode is from before an edit. */
function runsLacp(
	{mode, lacpRate}: InterfaceSettings,
	lines: readonly string[],
	name: string,
): boolean {
	const words = lines.flatMap(line => ovsWordsOf(line, name)?.[1] ?? []).map(spelledAlike);
	return (
		mode === 'balance-tcp' ||
		(mode === 'balance-slb' && lacpRate !== undefined) ||
		(words.some(word => /^lacp=(active|passive)$/.test(word)) &&
			words.every(word => !word.startsWith('bond-mode=') || word === `bond-mode=${mode ?? ''}`))
	);
}
