/** Reads the words of `ringproof inject` as a scenario's step. */
import {parse} from 'yaml';
import {invalid, usage} from '../../core/errors.ts';
import {meantImpairment} from '../../engines/scenario/key-hints.ts';
import type {WrittenStep} from '../../engines/scenario/stepwise/plan-next.ts';

/** A word with `=` is a parameter, whose value is written as in a scenario file. Every other word is a target. */
export function faultStep(fault: string, words: readonly string[]): WrittenStep {
	const targets = words.filter(word => !word.includes('='));
	const meant = meantImpairment(fault);
	if (meant !== undefined) {
		const remedy = `Write \`impairment TARGET ${meant.parameter}=${meant.example}\` in its place.`;
		throw invalid('unknown-name', `There is no fault "${fault}".`, remedy);
	}
	const parameters = words.filter(word => word.includes('=')).map(readParameter);
	const keys = [
		'fault',
		...(targets.length > 0 ? ['target'] : []),
		...parameters.map(([key]) => key),
	];
	const twice = keys.find((key, index) => keys.indexOf(key) < index);
	if (twice !== undefined) {
		throw usage('conflicting-keys', `\`${twice}\` is given twice.`, 'Keep one of the two.');
	}
	const target = targets.length > 1 ? targets : targets[0];
	return {fault, target, ...Object.fromEntries(parameters)};
}

function readParameter(word: string): readonly [key: string, value: unknown] {
	const key = word.slice(0, word.indexOf('='));
	const text = word.slice(key.length + 1);
	try {
		return [key, key === 'id' ? text : parse(text, {logLevel: 'error'})];
	} catch {
		const remedy = 'Write it as in a scenario file, such as `extraDelay=20ms`.';
		throw usage('wrong-form', `The value of \`${key}\` cannot be read.`, remedy);
	}
}
