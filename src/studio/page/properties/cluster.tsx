/** What holds for the whole cluster: its purpose, the size of its nodes, its networks and its storage. */
import type {DesignSpec} from '../../../design/design.types.ts';
import {PURPOSES} from '../../../design/presets/purposes.ts';
import {STACK_PRESETS} from '../../../design/presets/stacks.ts';
import {nodesOf} from '../../../design/edit/spec.ts';
import type {Stage} from '../store.ts';
import {Group, optionsOf, SelectField, setOne, SizeFields, TextField} from './fields.tsx';
import {Bonds, Links} from './network.tsx';
import {Storage} from './storage.tsx';
import {Traffic} from './traffic.tsx';

export function ClusterProperties({spec, network}: Stage) {
	const nodes = nodesOf(spec);
	const {purpose} = network.requirements.survival;
	const stated = spec.requirements?.purpose;
	return (
		<>
			<Group title="Cluster">
				<TextField title="Title" value={spec.title} toEdit={setOne(['title'])} />
				<TextField title="Short name" value={spec.name} toEdit={setOne(['name'])} />
				<SelectField
					title="Platform"
					value={spec.stack.preset}
					options={optionsOf(Object.keys(STACK_PRESETS))}
					toEdit={setOne(['stack', 'preset'])}
				/>
				<SelectField
					title="Purpose"
					value={stated ?? ''}
					options={[['', 'derived from the guests'], ...optionsOf(Object.keys(PURPOSES))]}
					toEdit={setOne(['requirements', 'purpose'])}
				/>
				<p class="hint">{PURPOSES[purpose].title}.</p>
			</Group>
			<Storage spec={spec} />
			<Bonds spec={spec} />
			{network.cluster !== null && <Links spec={spec} />}
			<Traffic spec={spec} />
			<Group title={`Each of ${nodes.length} nodes`}>
				<Resources spec={spec} servers={nodes} />
			</Group>
		</>
	);
}

export function Resources({
	spec,
	servers,
}: {
	readonly spec: DesignSpec;
	readonly servers: readonly string[];
}) {
	return (
		<SizeFields
			values={servers.map(name => spec.servers[name]?.resources ?? {})}
			paths={servers.map(name => ['servers', name, 'resources'])}
		/>
	);
}
