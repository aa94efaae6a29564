/** The value of a key such as `over`, which names an interface on each server. */
import {uniq} from 'es-toolkit/array';
import {ownValueOf} from '../../core/merge-patch.ts';

/** One interface name for all servers, such as `eth1`, or a name for each, such as `{node1: 'eth1', node2: 'eno2'}`. */
export type InterfaceChoice = string | Record<string, string>;

export const portOn = (over: InterfaceChoice | undefined, server: string): string | undefined =>
	typeof over === 'string' ? over : (ownValueOf(over, server) as string | undefined);

/** Returns a single name if all these servers use the same one. */
export function chooseInterfaces(
	ends: readonly {readonly device: string; readonly port: string}[],
): InterfaceChoice {
	const [first] = ends;
	return first !== undefined && ends.every(({port}) => port === first.port)
		? first.port
		: Object.fromEntries(ends.map(({device, port}) => [device, port]));
}

/** Returns `eth1`, or `eth1/eno2` where the names differ, as a corosync link is named. */
export const interfaceNames = (over: InterfaceChoice): string =>
	typeof over === 'string' ? over : uniq(Object.values(over)).join('/');
