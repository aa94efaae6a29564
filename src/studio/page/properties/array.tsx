/** An array, which is shown with each of its controllers. */
import type {DesignSpec} from '../../../model/design/design.types.ts';
import {EditButton, asSize, FieldGroup, KeyField, withUnit} from './fields.tsx';
import {Supplies} from './power.tsx';

export function ArrayProperties({spec, name}: {readonly spec: DesignSpec; readonly name: string}) {
	const {power, controllers = {}} = spec.arrays?.[name] ?? {};
	const path = ['arrays', name];
	return (
		<FieldGroup title={`Array ${name}`}>
			<p class="hint">Controllers: {Object.keys(controllers).join(', ')}.</p>
			<KeyField
				title="Capacity"
				placeholder="unknown"
				path={[...path, 'capacity']}
				convert={asSize}
			/>
			<KeyField
				title="Takeover time"
				placeholder="30s, assumed"
				path={[...path, 'takeover']}
				convert={withUnit('s')}
			/>
			<Supplies spec={spec} path={path} power={power} />
			<div class="row">
				<EditButton title="Add controller" edit={{kind: 'add-controller', array: name}} />
				<EditButton title={`Remove ${name}`} edit={{kind: 'remove-array', array: name}} isRemoval />
			</div>
		</FieldGroup>
	);
}
