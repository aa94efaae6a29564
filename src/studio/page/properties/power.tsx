/** The power feeds of the cluster, and the supplies of one device. */
import type {DesignSpec} from '../../../model/design/design.types.ts';
import type {StudioEdit, Setting} from '../../edit/edit.types.ts';
import type {DrawnDesign} from '../store.ts';
import {EditButton, FieldGroup, KeyField, optionsOf, SelectField, setTo} from './fields.tsx';

export function PowerFeeds({network: {power, failureDomains}}: Pick<DrawnDesign, 'network'>) {
	return power.length === 0 ? null : (
		<FieldGroup title="Power">
			{power.map(({id, devices, domain}) => {
				const alone = failureDomains.find(candidate => candidate.id === domain)?.devices ?? [];
				return (
					<div key={id}>
						<KeyField
							title={id}
							usual="ups"
							options={[
								['', 'UPS'],
								['mains', 'mains, without a UPS'],
							]}
							path={['power', id, 'kind']}
						/>
						<div class="heading">
							<p class="hint">
								Devices on it: {devices.length}. Without another feed:{' '}
								{alone.length > 3 ? alone.length : alone.join(', ') || 'none'}.
							</p>
							<EditButton title={`Remove ${id}`} edit={{kind: 'remove-feed', feed: id}} isRemoval />
						</div>
					</div>
				);
			})}
		</FieldGroup>
	);
}

type Props = {
	readonly spec: DesignSpec;
	/** The path of the device's entry. */
	readonly path: Setting['path'];
	readonly power: string | readonly string[] | undefined;
};

export function Supplies({spec, path, power = []}: Props) {
	const feeds = Object.keys(spec.power ?? {});
	const [first = '', second = ''] = [power].flat();
	const plug = (...wanted: readonly string[]): StudioEdit => {
		const names = wanted.filter(name => name !== '');
		return setTo([...path, 'power'], names.length > 1 ? names : names[0]);
	};
	return feeds.length === 0 ? null : (
		<>
			<SelectField
				title="Power supply"
				value={first}
				options={optionsOf(feeds, 'not given')}
				toEdit={feed => plug(feed, second)}
			/>
			<SelectField
				title="Second supply"
				value={second}
				options={optionsOf(feeds, 'none')}
				toEdit={feed => plug(first, feed)}
			/>
		</>
	);
}
