/** Holds what the simulator does, and what the checks say of it, against what somebody saw of a real cluster. */
import type {Facts, Incident, Statement} from './cases.ts';
import type {Finding} from './finding.types.ts';
import {observe} from './observe.ts';
import {proved} from './prove.ts';

function statementId({name}: Incident, index: number): string {
	return `${name} ${index + 1}`;
}

export async function judgeStatement(incident: Incident, index: number): Promise<Finding> {
	const statement = incident.statements[index];
	if (statement === undefined) {
		throw new Error(`${incident.name} has no statement ${index}.`);
	}
	const instead = await insteadOf(incident, statement);
	return {id: statementId(incident, index), agrees: instead === '', instead};
}

async function insteadOf({name}: Incident, {design, scenario, facts}: Statement): Promise<string> {
	const proof = await proved(`incidents/${name}/${design}`, scenario);
	if ('refusal' in proof) {
		return `refused: ${proof.refusal}`;
	}
	const {verdict = [], check = {}, ...told} = facts;
	const {judgement, runs} = proof;
	const seen = observe(runs);
	return [
		...(verdict.length === 0 || verdict.includes(judgement.verdict)
			? []
			: [`the verdict is ${judgement.verdict}, not ${verdict.join(' or ')}`]),
		...Object.entries(check).flatMap(([id, status]) => {
			const found = judgement.checks.find(one => one.id === id)?.status ?? 'not there';
			return found === status ? [] : [`\`${id}\` is ${found}, not ${status}`];
		}),
		...(Object.keys(told) as (keyof typeof told)[]).flatMap(key =>
			isAsTold(key, told[key], seen[key])
				? []
				: [`${WORDS[key]}: ${text(seen[key])}, not ${text(told[key])}`],
		),
	].join('; ');
}

/** A list of two numbers is a range, except where it is a membership. */
function isAsTold(key: keyof Facts, told: unknown, seen: unknown): boolean {
	if (key === 'quorateAt') {
		const probes = (told as readonly unknown[]).length;
		return same(told, (seen as readonly unknown[]).slice(0, probes));
	}
	if (key !== 'lastMembership' && isRange(told)) {
		return typeof seen === 'number' && told[0] <= seen && seen <= told[1];
	}
	return same(told, seen);
}

function isRange(value: unknown): value is readonly [number, number] {
	return (
		Array.isArray(value) && value.length === 2 && value.every(item => typeof item === 'number')
	);
}

/** In any order of the names. */
function same(one: unknown, two: unknown): boolean {
	return JSON.stringify(sorted(one)) === JSON.stringify(sorted(two));
}

function sorted(value: unknown): unknown {
	if (!Array.isArray(value)) {
		return value;
	}
	return value.every(item => Array.isArray(item)) ? value.map(sorted) : value.toSorted();
}

const WORDS: Readonly<Record<Exclude<keyof Facts, 'check' | 'verdict'>, string>> = {
	forms: 'forms before the first fault',
	quorate: 'quorate at the end',
	quorateAt: 'quorate in turn',
	fenced: 'reset by watchdog',
	membershipChanges: 'new memberships',
	storageChanges: 'changes of the storage',
	heldTwice: 'address held twice',
	heldOnceAtEnd: 'address held by one at the end',
	quorumAfterS: 'seconds until somebody was quorate',
	serviceAwayS: 'seconds without the guest',
	addressAwayS: 'seconds without the address',
	storageBlockedS: 'seconds without storage',
	storageAvailable: 'can use the storage',
	lastMembership: 'last membership',
};

function text(value: unknown): string {
	if (isRange(value)) {
		return `${value[0]} to ${value[1]}`;
	}
	if (!Array.isArray(value)) {
		return typeof value === 'boolean'
			? value
				? 'yes'
				: 'no'
			: value === null || value === undefined
				? 'never'
				: JSON.stringify(value).replaceAll('"', '');
	}
	const items = value.map(item => (Array.isArray(item) ? text(item) : String(item)));
	const shown = items.length > 5 ? [...items.slice(0, 4), `${items.length - 4} more`] : items;
	return items.length === 0 ? 'nobody' : shown.join(value.some(Array.isArray) ? ', then ' : ' ');
}
