/** Drafts the storage array, or a mirrored one in each place. Earlier steps cable and power controllers as servers; this one moves them to `arrays`. */
import type {ArraySpec} from '../design/design.types.ts';
import type {Notes} from './import-notes.ts';
import {type Answers, GUEST_SIZE} from './answers.types.ts';
import {disksGibOf, sizedGuests} from './guest-list.ts';
import {draftControllers, hasArbiter, hasMirror} from './machines.ts';
import {hasTwoPaths} from './nics.ts';
import {diskFor, parseSizeGib} from './sizes.ts';
import type {DraftWiring} from './wiring.types.ts';

/** Returns the name of the array in each room or site. */
export const arrayNames = (answers: Answers): readonly [string, ...string[]] =>
	hasMirror(answers) ? ['san-a', 'san-b'] : ['san'];

export function withArrays(wiring: DraftWiring, answers: Answers, {questions}: Notes): DraftWiring {
	if (answers.storage !== 'san') {
		return wiring;
	}
	const capacity = diskFor(allDisksGib(answers));
	const machines = draftControllers(answers);
	const entries = Object.entries(wiring.servers);
	const placeOf = (name: string) => machines.find(machine => machine.name === name)?.place;
	const [, partner] = arrayNames(answers);
	const arrays = arrayNames(answers).map((name, place): [string, ArraySpec] => {
		const controllers = entries.filter(([controller]) => placeOf(controller) === place);
		const {site, power} = controllers[0]?.[1] ?? {};
		const array = {
			...(site !== undefined && {site}),
			...(power !== undefined && {power}),
			capacity,
			...(place === 0 && partner !== undefined && {mirror: mirrorTo(partner, answers)}),
			controllers: Object.fromEntries(controllers.map(([id, {interfaces}]) => [id, {interfaces}])),
		};
		return [name, array];
	});
	// A single controller has no partner that could take over.
	const text =
		machines.length > 1
			? `How large is the array, and how long does a takeover pause I/O? ${capacity} is assumed, a quarter of it free; the vendor knows the \`takeover\`.`
			: `How large is the array? ${capacity} is assumed, a quarter of it free.`;
	questions.push({
		weight: 2,
		text,
		path: ['arrays'],
	});
	const servers = Object.fromEntries(entries.filter(([name]) => placeOf(name) === undefined));
	return {...wiring, servers, arrays: Object.fromEntries(arrays)};
}

function allDisksGib(answers: Answers): number {
	const sized = {...GUEST_SIZE, ...answers};
	const {nodes, guests = nodes, guestDisk, guestList} = sized;
	return guestList ? disksGibOf(sizedGuests(sized)) : guests * parseSizeGib(guestDisk);
}

/** The sync link shares the storage network where that carries IP. The QDevice's server is the witness. */
function mirrorTo(partner: string, answers: Answers): NonNullable<ArraySpec['mirror']> {
	const lan = answers.network === 'single' ? 'eth0' : 'bond1';
	const witnessOver = Object.fromEntries(draftControllers(answers).map(({name}) => [name, lan]));
	const isBonded = answers.protocol === 'nfs' && answers.network !== 'single';
	return {
		with: partner,
		over: hasTwoPaths(answers) ? ['p1', 'p2'] : isBonded ? 'bond0' : lan,
		...(hasArbiter(answers) && {witness: 'arbiter', witnessOver}),
	};
}
