/** What holds for the whole cluster: its purpose, the size of its nodes, its networks and its storage. */
import {type PurposeName, PURPOSES} from '../../../model/design/presets/purposes.ts';
import {STACK_PRESETS} from '../../../model/design/presets/stacks.ts';
import {writtenNodes} from '../../../model/edit/spec.ts';
import type {DrawnDesign} from '../store.ts';
import {FieldGroup, KeyField, type Options, SizeFields} from './fields.tsx';
import {Bonds, Links} from './network.tsx';
import {PowerFeeds} from './power.tsx';
import {StorageFields} from './storage.tsx';
import {TrafficFields} from './traffic.tsx';

const PURPOSE_NAMES: Readonly<Record<PurposeName, string>> = {
	home: 'Home lab',
	'home-ha': 'Home lab with HA',
	company: 'Company, without HA',
	'company-ha': 'Company, with HA',
	'two-sites': 'Two sites, without HA',
	'two-sites-ha': 'Two sites, with HA',
	none: 'Nothing required',
};

const PURPOSE_OPTIONS: Options = Object.entries(PURPOSE_NAMES);

export function ClusterProperties({spec, network}: DrawnDesign) {
	const nodes = writtenNodes(spec);
	const {purpose} = network.requirements.survival;
	return (
		<>
			<FieldGroup title="Cluster">
				<KeyField title="Title" path={['title']} />
				<KeyField title="Short name" path={['name']} />
				<KeyField
					title="Platform"
					options={Object.entries(STACK_PRESETS).map(([name, {title}]) => [name, title])}
					path={['stack', 'preset']}
				/>
				<KeyField
					title="Purpose"
					options={[['', 'derived from the guests'], ...PURPOSE_OPTIONS]}
					path={['requirements', 'purpose']}
				/>
				<p class="hint">{PURPOSES[purpose].title}.</p>
			</FieldGroup>
			<StorageFields spec={spec} />
			<Bonds spec={spec} />
			{network.cluster !== null && <Links spec={spec} />}
			<PowerFeeds network={network} />
			<TrafficFields spec={spec} />
			<FieldGroup title={`Each of ${nodes.length} nodes`}>
				<ResourceFields servers={nodes} />
			</FieldGroup>
		</>
	);
}

export function ResourceFields({servers}: {readonly servers: readonly string[]}) {
	return <SizeFields paths={servers.map(name => ['servers', name, 'resources'])} />;
}
