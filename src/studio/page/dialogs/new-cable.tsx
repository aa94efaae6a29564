/** The dialog that asks which network a new cable is for. */
import {capital} from '../../../core/text.ts';
import {type CableChoice, cableChoices, type NewCableEnds} from '../../edit/networks.ts';
import type {DrawnDesign} from '../store.ts';
import {askedCable} from '../work/cabling.ts';
import {edit} from '../work/editing.ts';
import {Dialog} from './dialog.tsx';
import {Button} from '../button.tsx';

const close = (): void => {
	askedCable.value = null;
};

export function NewCable({
	drawn: {spec, plan},
	ends,
}: {
	readonly drawn: DrawnDesign;
	readonly ends: NewCableEnds;
}) {
	const choose = (subnet: string | null): void => {
		close();
		void edit({kind: 'connect', ...ends, subnet});
	};
	const nameOf = (subnet: string): string => {
		const {name = subnet} = plan.legend.find(({subnets}) => subnets.includes(subnet)) ?? {};
		return name === subnet ? subnet : `${capital(name)} (${subnet})`;
	};
	return (
		<Dialog title="New cable" onClose={close}>
			<p>
				Which network is the cable from {ends.server} to {ends.to} for?
			</p>
			<ul class="entries">
				{cableChoices(spec, ends).map(choice => (
					<li key={choice.subnet}>
						<Button onClick={() => choose(choice.subnet)}>
							{nameOf(choice.subnet)} <span class="hint">{effectOf(choice)}</span>
						</Button>
					</li>
				))}
				<li>
					<Button onClick={() => choose(null)}>
						A new network <span class="hint">in a subnet of its own</span>
					</Button>
				</li>
			</ul>
		</Dialog>
	);
}

const effectOf = ({way, like: {nic}}: CableChoice): string =>
	({
		join: 'with a new address, and that network’s speed and VLAN',
		plug: `on ${nic}, which has no cable`,
		bond: `as a further cable, in a bond with ${nic}`,
	})[way];
