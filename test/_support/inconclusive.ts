/** A test that expects a verdict gets a second try only if the lab could not tell. test/runner/second-try.mjs reads the log line. */
import type {ExecutionContext} from 'ava';
import {EXIT, RingproofError} from '../../src/core/errors.ts';

/** What is read of a result, whether it was parsed or computed. */
type Judged = {
	readonly verdict: string;
	readonly outcome?: string | undefined;
	readonly scenarios: readonly {readonly untrusted?: string | null | undefined}[];
	readonly tests?: readonly {readonly claims: readonly {readonly status: string}[]}[] | undefined;
};

export const noteCouldNotTell = (t: ExecutionContext, why: string): void =>
	t.log(`the lab could not tell: ${why}`);

/** Notes a live result that a busy host has left open. Without such a note, the test's failure stands. */
export function noteIfInconclusive(t: ExecutionContext, result: Judged): void {
	const {verdict, outcome, scenarios, tests = []} = result;
	const isOpen =
		outcome === undefined
			? verdict === 'inconclusive'
			: outcome === 'could-not-tell' ||
				tests.some(({claims}) => claims.some(({status}) => status === 'unknown'));
	const why = scenarios.map(({untrusted}) => untrusted).find(text => typeof text === 'string');
	if (isOpen && why !== undefined) {
		noteCouldNotTell(t, why);
	}
}

/** The same for a call of a running lab, which throws if it cannot tell. */
export async function notingInconclusive<T>(t: ExecutionContext, call: Promise<T>): Promise<T> {
	try {
		return await call;
	} catch (error) {
		if (error instanceof RingproofError && error.exitCode === EXIT.inconclusive) {
			noteCouldNotTell(t, error.message);
		}
		throw error;
	}
}
