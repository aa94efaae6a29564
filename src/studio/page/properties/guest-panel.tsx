/** The panel that lists the guests by node, and edits one guest or all of them. */
import {useState} from 'preact/hooks';
import {groupBy} from '../../../core/group-by.ts';
import {naturalOrder} from '../../../core/name-ranges.ts';
import type {DesignSpec} from '../../../model/design/design.types.ts';
import {writtenNodes} from '../../../model/edit/spec.ts';
import {guests, type DrawnDesign} from '../store.ts';
import {
	EditButton,
	CheckField,
	common,
	FieldGroup,
	optionsOf,
	SelectField,
	SizeFields,
	TextField,
} from './fields.tsx';
import {GuestStorage} from './storage.tsx';
import {Button, Heading} from '../button.tsx';

export function Guests({spec}: DrawnDesign) {
	const [wanted, choose] = useState<string | null>(null);
	const all = Object.keys(spec.services ?? {});
	const name = all.find(guest => guest === wanted);
	return (
		<>
			{name === undefined ? (
				<FieldGroup title="All guests">
					<TextField
						title="Number"
						isNumber
						value={String(all.length)}
						toEdit={text => ({kind: 'guest-count', count: text === '' ? -1 : Number(text)})}
					/>
					{all.length > 0 && <Settings spec={spec} names={all} />}
				</FieldGroup>
			) : (
				<div key={name}>
					<Heading title={name} back="‹ All guests" onLeave={() => choose(null)} />
					<TextField
						title="Name"
						value={name}
						toEdit={to => ({kind: 'rename', what: 'guest', from: name, to})}
						onDone={choose}
					/>
					<SelectField
						title="Runs on"
						value={spec.services?.[name]?.server}
						options={optionsOf(writtenNodes(spec))}
						toEdit={server => ({kind: 'change-guests', names: [name], to: {server}})}
					/>
					<Settings spec={spec} names={[name]} />
					<div class="row">
						<EditButton title={`Remove ${name}`} edit={{kind: 'remove-guest', name}} isRemoval />
					</div>
				</div>
			)}
			<ByServer chosen={name} onChoose={choose} />
		</>
	);
}

function Settings({spec, names}: {readonly spec: DesignSpec; readonly names: readonly string[]}) {
	const selected = names.flatMap(name => spec.services?.[name] ?? []);
	return (
		<>
			<GuestStorage spec={spec} names={names} />
			<SizeFields paths={names.map(name => ['services', name])} />
			<CheckField
				title="High availability: restart on another node"
				value={common(selected.map(({highlyAvailable = false}) => highlyAvailable))}
				toEdit={highlyAvailable => ({kind: 'change-guests', names, to: {highlyAvailable}})}
			/>
		</>
	);
}

type ByServerProps = {
	readonly chosen: string | undefined;
	readonly onChoose: (name: string) => void;
};

/** Lists the guests under the server where they run or last ran (`at`). */
function ByServer({chosen, onChoose}: ByServerProps) {
	const servers = [...groupBy(guests.value, ({at}) => at)].sort(([a], [b]) => naturalOrder(a, b));
	const choose = (name: string): void => {
		onChoose(name);
		document.querySelector('.sheet')?.scrollTo({top: 0});
	};
	return (
		<>
			{servers.map(([server, hosted]) => (
				<section key={server}>
					<h2>
						{server} <span class="count">{hosted.length}</span>
					</h2>
					<div class="chips">
						{hosted.map(({name, state}) => (
							<Button
								key={name}
								class={state === 'down' ? 'fail' : ''}
								aria-pressed={name === chosen}
								onClick={() => choose(name)}
							>
								{state === 'down' ? `${name}: down` : name}
							</Button>
						))}
					</div>
				</section>
			))}
		</>
	);
}
