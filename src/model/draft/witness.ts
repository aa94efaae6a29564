/** Connects the arbiter of a draft, where advice would put it. */
import type {DesignSpec} from '../design/design.types.ts';
import {addWitness, LINKS_MUST_DROP, placeWitness} from '../edit/witness.ts';
import type {Answers} from './answers.types.ts';
import type {Notes} from './import-notes.ts';
import {isTunnelOnly, draftMachines, nodeNames} from './machines.ts';
import type {DraftWiring} from './wiring.types.ts';

/** Connects the arbiter, if there is one. With a monitor or a brick it is on the storage network, and the nodes reach their QDevice there too. */
export function withWitness(
	wiring: DraftWiring,
	answers: Answers,
	{questions}: Notes,
): DraftWiring {
	const arbiter = draftMachines(answers).find(({kind}) => kind === 'arbiter');
	if (arbiter === undefined) {
		return wiring;
	}
	const {name, host, usesStorageNetwork} = arbiter;
	// The edits work on whole designs, so the wiring gets the missing keys for their sake, and loses them again below.
	const stack = {preset: 'none'} as const;
	const draft: DesignSpec = structuredClone({schemaVersion: 2, name, stack, ...wiring});
	const isInWritePath = usesStorageNetwork && answers.storage === 'gluster';
	const port = usesStorageNetwork ? wiring.forStorage[0] : 'vmbr0';
	const place = placeWitness(draft, {
		networks: [nodeNames(answers).map(device => ({device, port}))],
		isInWritePath,
		// Sites that only the internet joins reach it there too.
		worksBehindNat: isTunnelOnly(answers),
		hostNumber: host,
	});
	if (place === null) {
		return wiring;
	}
	addWitness(draft, name, place);
	const {schemaVersion: _version, name: _name, stack: _stack, ...connected} = draft;
	addToMirror(draft, name, place.port);
	if (answers.where === 'sites' && place.kind === 'lines') {
		const lines = isInWritePath
			? 'A fibre from each is assumed, because every write waits for its brick.'
			: 'A slow line from each is assumed.';
		const text = `Does each site reach the witness without the other? ${lines} ${LINKS_MUST_DROP}`;
		questions.push({weight: 2, text, path: ['servers', name]});
	}
	return {...wiring, ...connected, forArbitersStorage: place.port};
}

function addToMirror({arrays = {}}: DesignSpec, witness: string, port: string): void {
	for (const {mirror} of Object.values(arrays)) {
		if (typeof mirror?.witnessOver === 'object') {
			mirror.witnessOver[witness] = port;
		}
	}
}
