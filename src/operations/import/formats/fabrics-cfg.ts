/**
 * Proxmox VE's sdn/fabrics.cfg, from which it writes each node's frr.conf (proxmox-ve-rs, sdn/fabric). A fabric has the interval of
 * OpenFabric's hellos, and each interface of a node has their multiplier. Fabrics of other protocols are passed over.
 */
import type {Format} from '../facts.types.ts';
import type {FrrInterface} from '../routing.types.ts';
import {countOf} from './_options.ts';
import {configEntries, unknownKeys} from './_section-config.ts';

const HEAD = /^openfabric_(fabric|node): \S+$/;

export const fabricsCfg: Format = {
	name: 'fabrics.cfg',
	command: /^cat (\S*\/)?fabrics\.cfg$/,
	starts: HEAD,
	unindented: /^\w+: \S+$/,
	isLike: (lines, path) => path.endsWith('fabrics.cfg') || lines.some(line => HEAD.test(line)),
	read: excerpt => {
		const entries = configEntries(excerpt).filter(({type}) => type.startsWith('openfabric_'));
		const fabrics = entries
			.filter(({type}) => type === 'openfabric_node')
			.map(({name, written, from}) => {
				// A node's entry is named `FABRIC_NODE`.
				const [fabric, node = ''] = name.split('_');
				const helloSeconds = countOf(
					entries.find(entry => entry.name === fabric)?.options.get('hello_interval'),
				);
				const interfaces = written.flatMap(([key, value]) =>
					key === 'interfaces' ? interfaceOf(value, helloSeconds) : [],
				);
				return {value: {node, interfaces}, from};
			});
		return {
			facts: {fabrics},
			unread: unknownKeys(entries, /^(ip6?(_prefix)?|interfaces|(hello|csnp)_interval)$/),
		};
	},
};

/** Reads properties such as `name=eno2,hello_multiplier=2`. */
function interfaceOf(properties: string, helloSeconds: number | null): FrrInterface {
	const valueOf = (key: string): string | undefined =>
		properties
			.split(',')
			.find(property => property.startsWith(`${key}=`))
			?.slice(key.length + 1);
	return {
		name: valueOf('name') ?? '',
		protocol: 'openfabric',
		isPassive: false,
		helloSeconds,
		helloMultiplier: countOf(valueOf('hello_multiplier')),
		deadSeconds: null,
	};
}
