/** Reads and edits the parts of a written design, any of which may be left out. */
import {parseRateBps} from '../../core/units.ts';
import type {DesignSpec, InterfaceSpec} from '../../model/design/design.types.ts';
import {entryOf} from '../../model/edit/spec.ts';

type Section<Entry> = Readonly<Record<string, Entry>> | undefined;

export const listEntries = <Entry>(section: Section<Entry>): [string, Entry][] =>
	Object.entries(section ?? {});

export const hasKey = (section: object | undefined, key: string): boolean =>
	Object.hasOwn(section ?? {}, key);

/** Sets keys of a part, if the design has it. */
export function setKeys(part: object | undefined, keys: object | false): void {
	Object.assign(part ?? {}, keys);
}

export const findInterface = (
	{servers}: DesignSpec,
	server: string,
	name: string,
): InterfaceSpec | undefined => servers[server]?.interfaces[name];

/** Refuses the edit if the design has no such interface. */
export const interfaceOf = ({servers}: DesignSpec, server: string, name: string): InterfaceSpec =>
	entryOf(entryOf(servers, server).interfaces, name);

/** A written rate, or 0 if there is none. */
export const writtenRateBps = (rate: string | undefined): number => parseRateBps(rate ?? '') ?? 0;

/** An address without its prefix length. */
export const withoutPrefix = (address: string): string => address.replace(/\/.*/, '');
