/** Where the tool is known to disagree with what is true, by the case's id: what it says instead. */
import {readFileSync, writeFileSync} from 'node:fs';
import type {ExecutionContext} from 'ava';
import type {Finding} from './finding.types.ts';

const FILE = 'test/fixtures/reality/disagreements.json';

type Known = Readonly<Record<string, string>>;

function knownDisagreements(): Known {
	return JSON.parse(readFileSync(FILE, 'utf8')) as Known;
}

/** Fails when a case has become wrong, and also when a case that is listed as wrong has become right. */
export function assertAsKnown(t: ExecutionContext, {id, agrees, instead}: Finding): void {
	if (Object.hasOwn(knownDisagreements(), id)) {
		t.false(agrees, `${id} is listed as wrong, but is right now. Run \`npm run task accuracy\`.`);
	} else {
		t.true(agrees, `${id} was right before, and now: ${instead}`);
	}
}

export function keepDisagreements(findings: readonly Finding[]): void {
	const wrong = findings.filter(({agrees}) => !agrees).map(({id, instead}) => [id, instead]);
	writeFileSync(FILE, `${JSON.stringify(Object.fromEntries(wrong), null, '\t')}\n`);
}
