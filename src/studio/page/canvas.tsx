/** The picture, with its toolbar above and the time controls below. */
import {Breaking} from './tools/breaking.tsx';
import {isDirect, linesAt, writtenNodes} from '../../model/edit/spec.ts';
import {Controls} from './controls.tsx';
import {chosen} from './visitor-actions.ts';
import {lab} from './live.ts';
import {ClusterPicture} from './picture/picture.tsx';
import {EditButton} from './properties/fields.tsx';
import {Message} from './message.tsx';
import {setMode} from './simulation.ts';
import {Situation} from './situation.tsx';
import {isStacked, mode, stage} from './store.ts';
import {lazy} from './lazy.tsx';
import {askedCable} from './work/cabling.ts';
import {draft} from './work/history.ts';
import {Button} from './button.tsx';

const NewCable = lazy(async () => (await import('./dialogs/new-cable.tsx')).NewCable);

const MODES = [
	{id: 'break', title: 'Break'},
	{id: 'build', title: 'Build'},
] as const;

export function Canvas() {
	if (stage.value === null && draft.value !== null) {
		return (
			<section class="canvas empty" aria-label="The cluster">
				<p class="hint">The picture appears when the YAML has no mistake.</p>
				<Message />
			</section>
		);
	}
	const isBuilding = mode.value === 'build';
	return (
		<section class={`canvas ${mode.value}`} aria-label="The cluster">
			<div class="toolbar">
				<div class="joined" role="group" aria-label="What a part offers">
					{MODES.map(({id, title}) => (
						<Button
							key={id}
							aria-pressed={mode.value === id}
							disabled={lab.value !== 'off'}
							onClick={() => {
								chosen.value = null;
								setMode(id);
							}}
						>
							{title}
						</Button>
					))}
				</div>
				{isBuilding ? <Palette /> : <Situation />}
			</div>
			<ClusterPicture />
			{isBuilding ? (
				<p class="controls hint">
					Click a part to change it. Drag from a device’s dot to another device to add a cable.
				</p>
			) : (
				<>
					{isStacked.value && stage.value !== null && <Breaking network={stage.value.network} />}
					<Controls />
				</>
			)}
			<Message />
			{askedCable.value !== null && stage.value !== null && (
				<NewCable drawn={stage.value} ends={askedCable.value} />
			)}
		</section>
	);
}

function Palette() {
	const {spec, network} = stage.value ?? {};
	if (spec === undefined || network === undefined) {
		return null;
	}
	const nodes = writtenNodes(spec);
	const firewalls = Object.values(spec.servers).filter(({role}) => role === 'firewall');
	const like =
		nodes.findLast(node => !linesAt(spec, node).some(line => isDirect(spec, line))) ?? nodes.at(-1);
	return (
		<div class="row" role="group" aria-label="Add to the design">
			{like !== undefined && <EditButton title="Add node" edit={{kind: 'add-server', like}} />}
			<EditButton title="Add switch" edit={{kind: 'add-switch'}} />
			{network.cluster?.qdevice === null && (
				<EditButton title="Add QDevice" edit={{kind: 'add-qdevice'}} />
			)}
			{network.cluster !== null && (
				<EditButton title="Add corosync link" edit={{kind: 'add-link'}} />
			)}
			{spec.arrays === undefined && <EditButton title="Add array" edit={{kind: 'add-array'}} />}
			{firewalls.length < 2 && (
				<EditButton
					title={firewalls.length === 0 ? 'Add firewall' : 'Add second firewall'}
					edit={{kind: 'add-firewall'}}
				/>
			)}
			<EditButton title="Add UPS" edit={{kind: 'add-ups'}} />
		</div>
	);
}
