/** The laws of what steps buy. They read the designs and their orders, with none of the code that lists or trims the parts. */
import {countBy, difference} from 'es-toolkit/array';
import {sum} from 'es-toolkit/math';
import {bringsHarmBack} from '../../../../src/app/advise/effects/harm-left.ts';
import type {RepairPlan} from '../../../../src/app/advise/plan/plan-repairs.ts';
import {formatLengthKm} from '../../../../src/core/quantity-text.ts';
import type {Proposal} from '../../../../src/judge/advice/_change.ts';
import {compileSpecIfValid} from '../../../../src/judge/advice/_edited.ts';
import {listBlockers} from '../../../../src/judge/scoring/findings/read.ts';
import {judge} from '../../../../src/judge/scoring/judge.ts';
import type {DesignSpec} from '../../../../src/model/design/design.types.ts';
import {removeCable} from '../../../../src/model/edit/cables.ts';
import {joinsSites} from '../../../../src/model/edit/routes.ts';
import {copyOf, drop, linesAt, writtenCablesAndUplinks} from '../../../../src/model/edit/spec.ts';
import {speedText} from '../../../../src/report/picture/links.ts';
import {type HardwareItem, hardwareOf, isItem} from '../../../../src/report/summary/hardware.ts';
import {listSmaller} from './idle-purchases.ts';

/**
 * Takes each bought part out of the design after the needed steps. Returns how many it tried, and those without which nothing blocks either.
 * A patch cable goes only with its switch: the cables of a LAG are one part, and equal nodes keep equal wiring.
 */
export function findNeedlessParts({needed, unblocked}: RepairPlan) {
	const old = needed[0]?.before.design.spec;
	if (old === undefined || listBlockers(unblocked.judgement).length > 0) {
		return {tried: 0, needless: []};
	}
	const {spec} = unblocked.design;
	const known = new Set(writtenCablesAndUplinks(old).map(({name}) => name));
	const cables = writtenCablesAndUplinks(spec)
		.filter(
			({name, section, ends}) =>
				!known.has(name) && (section === 'uplinks' || joinsSites(spec, ends)),
		)
		.map(({name}) => {
			const draft = copyOf(spec);
			removeCable(draft, name);
			return [`without ${name}`, draft] as const;
		});
	const switches = difference(
		Object.keys(spec.switches ?? {}),
		Object.keys(old.switches ?? {}),
	).map(name => {
		const draft = copyOf(spec);
		linesAt(spec, name).forEach(line => removeCable(draft, line.name));
		drop(draft.switches, name);
		return [`without ${name}`, draft] as const;
	});
	const trials = [...listSmaller(old, spec), ...cables, ...switches].flatMap(([what, smaller]) => {
		const network = compileSpecIfValid(smaller)?.network;
		return network === undefined ? [] : {what, judgement: judge({network, runs: []})};
	});
	const needless = trials.filter(
		smaller =>
			listBlockers(smaller.judgement).length === 0 &&
			!bringsHarmBack(needed, {whole: unblocked, smaller}),
	);
	return {tried: trials.length, needless: needless.map(({what}) => what)};
}

/** The kinds of parts that stand for each kind of line in an order. */
const KINDS = {
	cable: ['cables', 'lines', 'slowLines'],
	switch: ['switches', 'smallSwitches'],
	machine: ['servers', 'smallMachines', 'firewalls', 'arrays'],
	other: ['pdus', 'pools'],
} as const;

function kindOf({item, specification}: HardwareItem): string {
	if (isItem('extra', item)) {
		return specification.startsWith('Cable')
			? 'cable'
			: /PDU|disks/.test(specification)
				? 'other'
				: '';
	}
	if (isItem('cable', item)) {
		return 'cable';
	}
	if (/^(Unmanaged switch|Stacked switch|Switch)/.test(item)) {
		return 'switch';
	}
	return /node|host|Firewall|Gateway|[Ss]erver|array/.test(item) ? 'machine' : '';
}

function piecesOf(spec: DesignSpec) {
	const network = compileSpecIfValid(spec)?.network;
	return (
		network &&
		hardwareOf(network).flatMap(line =>
			line.names.map(name => ({...line, name, kind: kindOf(line)})),
		)
	);
}

/** Holds the parts of a change against the orders before and after it. A piece that the change frees may be used again. */
export function listOrderMismatches({id, parts, madeFor, edited}: Proposal): readonly string[] {
	const [before, after] = [piecesOf(madeFor), piecesOf(edited)];
	if (before === undefined || after === undefined) {
		return [];
	}
	const counts = Object.entries(KINDS).flatMap(([kind, names]) => {
		const bought = sum(
			parts.map(part => (names.some(name => name === part.kind) ? part.count : 0)),
		);
		const keysIn = (pieces: typeof before) =>
			pieces
				.filter(piece => piece.kind === kind)
				.map(piece => piece.name + (kind === 'cable' ? piece.item + piece.specification : ''));
		const [old, now] = [keysIn(before), keysIn(after)];
		// A switch that becomes managed, and a cable that is replaced by one of the same kind, keep their line.
		const [least, most] = [
			now.length - old.length,
			difference(now, old).length + countReplaced(madeFor, edited),
		];
		return bought < least || bought > most
			? `buys ${bought} × ${kind}, and the order gains ${least}`
			: [];
	});
	const ordered = countBy(
		after.filter(({kind}) => kind === 'cable'),
		({specification}) => specification.replace(/ FC|, length not given/, ''),
	);
	const wanted = parts.flatMap(({kind, rateBps, lengthKm, ends}) =>
		(kind === 'cables' || kind === 'lines') && ends !== undefined && rateBps !== undefined
			? [speedText(rateBps), ...(lengthKm === undefined ? [] : [formatLengthKm(lengthKm)])].join(
					', ',
				)
			: [],
	);
	const missing = Object.entries(countBy(wanted, text => text)).flatMap(([text, count]) =>
		count > (ordered[text] ?? 0) ? `buys ${count} × ${text}, which the order lacks` : [],
	);
	return [...counts, ...missing].map(text => `${id} ${text}`);
}

const countReplaced = (before: DesignSpec, after: DesignSpec): number =>
	Object.entries(before.switches ?? {}).filter(
		([name, {kind}]) => kind !== after.switches?.[name]?.kind,
	).length +
	Object.entries(before.cables ?? {}).filter(([name, {loss, jitter, medium}]) => {
		const now = after.cables?.[name];
		return loss !== now?.loss || jitter !== now?.jitter || medium !== now?.medium;
	}).length;
