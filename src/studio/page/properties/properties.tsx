/** The properties of what is selected, or of the whole cluster. */

import {chosen, type Selection} from '../visitor-actions.ts';
import type {DrawnDesign} from '../store.ts';
import {CableProperties} from './cable.tsx';
import {ClusterProperties} from './cluster.tsx';
import {DeviceProperties} from './device.tsx';
import {TextField} from './fields.tsx';
import {Button, Heading} from '../button.tsx';
import {showTab} from '../show-tab.ts';

export function Properties({
	drawn,
	thing,
}: {
	readonly drawn: DrawnDesign;
	readonly thing: Selection | null;
}) {
	if (thing === null) {
		return <ClusterProperties {...drawn} />;
	}
	const {kind, id, firstId = id} = thing;
	const deselect = (): void => {
		chosen.value = null;
	};
	if (kind === 'tunnel') {
		return (
			<div>
				<Heading title={id} back="‹ Whole cluster" onLeave={deselect} />
				<Button onClick={() => showTab('yaml')}>Change this tunnel in the YAML</Button>
			</div>
		);
	}
	return (
		<div key={`${kind} ${firstId}`}>
			<Heading title={id} back="‹ Whole cluster" onLeave={deselect} />
			<TextField
				title="Name"
				value={id}
				toEdit={to => ({kind: 'rename', what: kind === 'cable' ? 'cable' : 'device', from: id, to})}
			/>
			{kind === 'cable' ? (
				<CableProperties drawn={drawn} id={id} />
			) : (
				<DeviceProperties drawn={drawn} id={id} />
			)}
		</div>
	);
}
