/**
 * Reads node ids and names from what people post beside their logs: the nodelist of corosync.conf, and the tables of `pvecm nodes`,
 * `pvecm status` and `corosync-quorumtool`.
 */
import {nodeNameOfHost} from './host-names.ts';

export type NameReader = (text: string) => void;

/** Matches a row of node id, votes, optional QDevice flags and name, such as `  0x00000001  1  A,V,NMW pve1 (local)` or `  2  1 pve2`. */
const TABLE =
	/^\s+(?:0x([\da-f]{8})|(\d+))\s+\d+\s+(?:\S+,\S+\s+)?([A-Za-z][\w.-]*)(?:\s+\(local\))?\s*$/;
const FIELD = /^\s*(nodeid|name|ring0_addr): +(\S+)\s*$/;

export function nameReader(names: Map<number, string>): NameReader {
	let block = new Map<string, string>();
	return text => {
		const [, hex, decimal, listed] = TABLE.exec(text) ?? [];
		if (listed !== undefined) {
			names.set(
				hex === undefined ? Number(decimal) : Number.parseInt(hex, 16),
				nodeNameOfHost(listed),
			);
			return;
		}
		if (/^\s*node \{/.test(text)) {
			block = new Map();
		}
		const [, field, value] = FIELD.exec(text) ?? [];
		if (field === undefined || value === undefined) {
			return;
		}
		block.set(field, value);
		const [id, name] = [block.get('nodeid'), block.get('name') ?? block.get('ring0_addr')];
		if (id !== undefined && name !== undefined && /[a-z]/i.test(name)) {
			names.set(Number(id), nodeNameOfHost(name));
		}
	};
}
