/**
 * Whether a cluster that runs is still the one that was proven. Both are networks, the running one made by the import of its
 * files; what no file describes is not compared, and neither are machines whose files are not there.
 */
import {nameUntestedLines} from '../../model/network/queries/open-lines.ts';
import {difference, uniq} from 'es-toolkit/array';
import type {Network} from '../../model/network/network.types.ts';
import {memberIds} from '../../model/network/queries/lookup.ts';
import {hasNamed} from '../import/named.ts';
import {compareCables} from './cables.ts';
import {withoutKept} from './kept.ts';
import {
	addInterfaces,
	addPrimaryNics,
	addStrictArp,
	addSwitchRate,
	portsOf,
	sortedList,
} from './machines.ts';
import {PARTS} from './parts.ts';
import type {Amount, Difference, AuditedPart, Weight} from './traits.types.ts';
import type {Imported} from '../import/import.ts';

export type {Difference} from './traits.types.ts';

/** What can be asked of a network, by name, in the order of a report. */
type Traits = Map<string, Trait>;

type Trait = {readonly weight: Weight; readonly text: string} & Partial<Amount>;

export type Comparison = {
	/** The serious differences come first. */
	readonly differences: readonly Difference[];
	/** Parts of the design that no file describes: that says nothing about whether they are there. */
	readonly untold: readonly string[];
	/** Where the files contradict each other or show a defect, unless the design has confirmed it. */
	readonly defects: readonly string[];
	/** What the import dropped or had to guess, so that it was not compared. `isNew`: dropped, and the design does not record that. */
	readonly unconfirmed: readonly {readonly text: string; readonly isNew: boolean}[];
};

/** Compares the design, `proven`, with the network that the import made of the running cluster, `found`. */
export function compareWithRunning(
	proven: Network,
	found: Network,
	imported: Imported,
): Comparison {
	const {reported, formats} = imported;
	const parts = PARTS.filter(part => isIn(proven, part));
	const described = parts.filter(
		part =>
			part.isDescribed?.(formats) ??
			part.formats?.every(name => formats.includes(name)) ??
			isIn(found, part),
	);
	const cables = compareCables(proven, found, imported);
	const unreadMachines = memberIds(proven).filter(id => !reported.includes(id));
	const hasNames = formats.includes('hosts') && proven.names.length > 0;
	const ofMachines: AuditedPart['addTraits'] = (network, add) => {
		const {devices, names} = network;
		const untestedLines = nameUntestedLines(network);
		// These are not listed by machine, so every node has to be read.
		if (unreadMachines.length === 0 && untestedLines.length > 0)
			add('untested lines that may change a failover', sortedList(untestedLines), 'minor');
		for (const device of devices.filter(({id}) => reported.includes(id))) {
			const {id, ports: all} = device;
			const {ports, kept} = withoutKept(all, portsOf(proven, id) ?? all);
			addInterfaces({id, ports}, add);
			addSwitchRate(device, found, add);
			addPrimaryNics(device, add);
			if (formats.includes('sysctl.conf')) addStrictArp(device, proven, add);
			if (hasNames) add(`hosts entry of ${id}`, hasNamed(names, id), 'minor');
			for (const {subnet, gateway} of device.kind === 'server' ? device.routes : [])
				add(`route of ${id} to ${subnet}`, gateway);
			for (const {what, value} of kept) add(`${what} of ${id}`, value, 'minor');
		}
	};
	const differences = [...described, {addTraits: ofMachines, isOptional: false}].flatMap(
		({addTraits, isOptional}) =>
			differencesOf(traitsOf(proven, addTraits), traitsOf(found, addTraits)).filter(
				trait => isOptional !== true || (trait.proven !== null && trait.found !== null),
			),
	);
	const recorded = new Map(proven.unconfirmed.map(({text, confirmed}) => [text, confirmed]));
	const open = found.unconfirmed.filter(
		({text, worstCase}) => !worstCase && recorded.get(text) !== true,
	);
	return {
		differences: [...differences, ...cables.differences].toSorted((a, b) => rank(a) - rank(b)),
		untold: [
			...unreadMachines,
			...difference(parts, described).map(({title}) => title),
			...cables.untold,
		],
		defects: open.filter(({kind}) => kind === 'conflict').map(({text}) => text),
		unconfirmed: open
			.filter(({kind}) => kind !== 'conflict')
			.map(({kind, text}) => ({text, isNew: kind === 'dropped' && !recorded.has(text)})),
	};
}

const isIn = (network: Network, part: AuditedPart): boolean =>
	part.isIn?.(network) ?? traitsOf(network, part.addTraits).size > 0;

function differencesOf(wanted: Traits, there: Traits): readonly Difference[] {
	const names = uniq([...wanted.keys(), ...there.keys()]);
	return names.flatMap(what => {
		const [provenTrait, other] = [wanted.get(what), there.get(what)];
		const weight = weightOf(provenTrait, other);
		return weight === null
			? []
			: [{weight, what, proven: provenTrait?.text ?? null, found: other?.text ?? null}];
	});
}

/** Firmware and the kernel keep some memory back, and people write GB for GiB. */
const AMOUNT_TOLERANCE = 0.1;

/** Returns how much the difference in one trait matters, or `null` if there is none. */
function weightOf(proven: Trait | undefined, found: Trait | undefined): Weight | null {
	if (proven === undefined || found === undefined) return (proven ?? found)?.weight ?? null;
	if (proven.amount === undefined || found.amount === undefined)
		return proven.text === found.text ? null : proven.weight;
	const growth = found.amount / proven.amount - 1;
	if (proven.amount === 0 || Math.abs(growth) <= AMOUNT_TOLERANCE) return null;
	return growth > 0 === (proven.worse === 'more') ? proven.weight : 'minor';
}

const rank = ({weight}: Difference): number => (weight === 'serious' ? 0 : 1);

function traitsOf(network: Network, addTraits: AuditedPart['addTraits']): Traits {
	const traits: Traits = new Map();
	addTraits(network, (what, value, weight = 'serious') => {
		const text = typeof value === 'boolean' ? (value ? 'on' : 'off') : value;
		traits.set(what, typeof text === 'object' ? {weight, ...text} : {weight, text: String(text)});
	});
	return traits;
}
