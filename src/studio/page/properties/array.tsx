/** An array, which is shown with each of its controllers. */
import type {DesignSpec} from '../../../model/design/design.types.ts';
import {EditButton, asSize, FieldGroup, setOne, TextField, withUnit} from './fields.tsx';
import {Supplies} from './power.tsx';

export function ArrayProperties({spec, name}: {readonly spec: DesignSpec; readonly name: string}) {
	const {capacity = '', takeover = '', power, controllers = {}} = spec.arrays?.[name] ?? {};
	const path = ['arrays', name];
	return (
		<FieldGroup title={`Array ${name}`}>
			<p class="hint">Controllers: {Object.keys(controllers).join(', ')}.</p>
			<TextField
				title="Capacity"
				placeholder="unknown"
				value={capacity}
				toEdit={setOne([...path, 'capacity'], asSize)}
			/>
			<TextField
				title="Takeover time"
				placeholder="30s, assumed"
				value={takeover}
				toEdit={setOne([...path, 'takeover'], withUnit('s'))}
			/>
			<Supplies spec={spec} path={path} power={power} />
			<div class="row">
				<EditButton title="Add controller" edit={{kind: 'add-controller', array: name}} />
				<EditButton title={`Remove ${name}`} edit={{kind: 'remove-array', array: name}} isRemoval />
			</div>
		</FieldGroup>
	);
}
