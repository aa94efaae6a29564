/**
 * Proxmox VE's sdn/fabrics.cfg, from which it writes each node's frr.conf (proxmox-ve-rs, sdn/fabric). A fabric has the interval of
 * OpenFabric's hellos, and each interface of a node has their multiplier.
 */
import type {Format, Option} from '../facts.types.ts';
import {findNamed} from '../named.ts';
import type {FrrInterface} from '../routing.types.ts';
import {fileNamed, propertiesOf} from './_lines.ts';
import {countOf, firstOf} from './_options.ts';
import {configEntries, entryOptions} from './_section-config.ts';

const HEAD = /^openfabric_(fabric|node): \S+$/;

export const fabricsCfg: Format = {
	...fileNamed('fabrics.cfg', HEAD),
	starts: HEAD,
	unindented: /^\w+: \S+$/,

	keys: {
		of: excerpt => entryOptions(excerpt).flatMap(propertiesOf),
		used: 'openfabric_(fabric|node) interfaces.(name|hello_multiplier) hello_interval',
		irrelevant: '(interfaces.)?ip6? ip6?_prefix csnp_interval',
	},
	read: excerpt => {
		const entries = configEntries(excerpt).filter(({type}) => type.startsWith('openfabric_'));
		const fabrics = entries
			.filter(({type}) => type === 'openfabric_node')
			.map(({name, written, from}) => {
				// A node's entry is named `FABRIC_NODE`.
				const [fabric, node = ''] = name.split('_');
				const helloSeconds = countOf(findNamed(entries, fabric)?.options.get('hello_interval'));
				const interfaces = written
					.filter(({key}) => key === 'interfaces')
					.map(option => interfaceOf(propertiesOf(option), helloSeconds));
				return {node, interfaces, from};
			});
		return {fabrics};
	},
};

function interfaceOf(properties: readonly Option[], helloSeconds: number | null): FrrInterface {
	return {
		name: firstOf(properties, 'interfaces.name') ?? '',
		protocol: 'openfabric',
		isPassive: false,
		helloSeconds,
		helloMultiplier: countOf(firstOf(properties, 'interfaces.hello_multiplier')),
		deadSeconds: null,
	};
}
