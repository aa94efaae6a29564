/** The networks of all nodes: bonds, and corosync's links. */
import {uniq} from 'es-toolkit/array';
import type {DesignSpec} from '../../../model/design/design.types.ts';
import type {StudioEdit} from '../../edit/edit.types.ts';
import {isSingleNic, networksOf, writtenNodes} from '../../../model/edit/spec.ts';
import {
	common,
	FieldGroup,
	type Options,
	optionsOf,
	SelectField,
	setOne,
	valueText,
} from './fields.tsx';

type Props = {readonly spec: DesignSpec};

const NOT_BONDED = 'single';
const NEW_BONDS: Options = [
	[NOT_BONDED, 'one NIC, no bond'],
	['active-backup', 'active-backup bond'],
	['802.3ad', 'LACP bond'],
];
const MODES: Options = [
	...NEW_BONDS,
	...optionsOf([
		'balance-rr',
		'balance-xor',
		'balance-tlb',
		'balance-alb',
		'balance-slb',
		'balance-tcp',
	]),
];

export function Bonds({spec}: Props) {
	const nodes = writtenNodes(spec).flatMap(name => spec.servers[name] ?? []);
	const names = uniq(nodes.flatMap(({interfaces}) => Object.keys(interfaces)));
	const withBond = (bond: string): readonly string[] =>
		Object.keys(spec.servers).filter(name => spec.servers[name]?.interfaces[bond]?.kind === 'bond');
	const addBond = (nic: string, mode: string): StudioEdit => ({
		kind: 'add-bond',
		nic,
		mode: mode === '802.3ad' ? mode : 'active-backup',
	});
	return (
		<FieldGroup title="Bonds">
			{names.map(name =>
				withBond(name).length > 0 ? (
					<SelectField
						key={name}
						title={name}
						value={common(
							withBond(name).map(server => spec.servers[server]?.interfaces[name]?.mode),
						)}
						options={MODES}
						toEdit={mode =>
							mode === NOT_BONDED
								? {kind: 'remove-bond', bond: name}
								: {kind: 'bond-mode', servers: withBond(name), bond: name, mode}
						}
					/>
				) : (
					nodes.some(node => isSingleNic(node, name)) && (
						<SelectField
							key={name}
							title={name}
							value={NOT_BONDED}
							options={NEW_BONDS}
							toEdit={mode => addBond(name, mode)}
						/>
					)
				),
			)}
			<p class="hint">
				A new bond gives every node a second NIC, cabled to a second switch; with LACP the two
				become an MLAG pair.
			</p>
		</FieldGroup>
	);
}

export function Links({spec}: Props) {
	const links = spec.stack.corosync?.links ?? [];
	const unused = networksOf(spec).filter(name => !links.some(({over}) => over === name));
	const path = ['stack', 'corosync', 'links'];
	return (
		<FieldGroup title="Corosync">
			{links.map(({over}, index) => (
				<SelectField
					key={index}
					title={`Link ${index}`}
					value={valueText(over)}
					options={[
						...optionsOf(networksOf(spec).filter(name => name === over || unused.includes(name))),
						...(links.length > 1 ? [['', 'remove this link'] as const] : []),
					]}
					toEdit={name => setOne([...path, index, ...(name === '' ? [] : ['over'])])(name)}
				/>
			))}
			{unused.length > 0 && (
				<SelectField
					title={`Link ${links.length}`}
					value=""
					options={optionsOf(
						unused,
						links.length === 0 ? 'over the default gateway’s NIC' : 'none',
					)}
					toEdit={setOne(path, over => [...links, {over}])}
				/>
			)}
		</FieldGroup>
	);
}
