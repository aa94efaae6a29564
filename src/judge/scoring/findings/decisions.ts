/** Applies `requirements.accept` to the findings of checks, and gives each open finding the entries that would accept it. */
import type {EntriesToAccept} from '../../checks/_acceptance.schema.ts';
import {entriesForFailures, offer} from '../../checks/_acceptance.ts';
import type {Finding} from './schema.ts';
import {type Flaw, checkOf} from './flaw.ts';
import type {FlawGroup} from './group.ts';
import type {Network} from '../../../model/network/network.types.ts';
import {causeOf} from './causes.ts';
import {isOpenFinding} from './read.ts';
import {joinSentences} from '../../checks/_sentences.ts';
import {omit} from 'es-toolkit/object';
import {entryOfCheck} from '../../../model/network/failure-ids.ts';

export function decide(finding: Finding, group: FlawGroup, network: Network): Finding {
	if (!isOpenFinding(finding)) {
		return finding;
	}
	const entry = findEntryOfCheck(finding, group.lead);
	const {accepted} = network.requirements.survival;
	if (entry !== undefined && finding.failures.length === 0 && Object.hasOwn(accepted, entry)) {
		return {
			...omit(finding, ['unanswered']),
			state: 'accepted',
			accepted: {by: 'design', because: accepted[entry] ?? null},
		};
	}
	const offered = offer(findEntries(finding, group, network));
	const acceptance = joinSentences(offered?.acceptance, group.lead.acceptance);
	return {...finding, ...offered, ...(acceptance !== '' && {acceptance})};
}

/** The key under `requirements.accept` for a risk that a check finds. What blocks has none. */
function findEntryOfCheck({state}: Pick<Finding, 'state'>, lead: Flaw): string | undefined {
	const check = checkOf(lead);
	const {acceptedAs = check?.status === 'fail' ? check.id : 'never'} = causeOf(lead);
	return state === 'to-decide' && acceptedAs !== 'never' ? entryOfCheck(acceptedAs) : undefined;
}

/** The one function that says what accepts a finding. It returns nothing unless the entries accept all of it. */
function findEntries(
	finding: Finding,
	group: FlawGroup,
	network: Network,
): EntriesToAccept | undefined {
	const {lead, flaws} = group;
	const rows = flaws.flatMap(found => found.rows);
	if (rows.length > 0) {
		const ofRows = finding.unanswered === true ? undefined : entriesForFailures(network, rows);
		return ofRows && withEntryOfCause(ofRows, lead);
	}
	const entry = findEntryOfCheck(finding, lead);
	const byName = entry === undefined ? undefined : {accept: [entry]};
	const limit = flaws.find(({toAccept}) => toAccept !== undefined)?.toAccept;
	return checkOf(lead) === undefined ? (limit ?? byName) : (byName ?? limit);
}

/** Once its rows are accepted, a check that explains them is left by itself, and needs an entry too. */
function withEntryOfCause(ofRows: EntriesToAccept, lead: Flaw): EntriesToAccept | undefined {
	if (
		checkOf(lead) === undefined ||
		causeOf(lead).failsWithRows === true ||
		lead.state === 'note'
	) {
		return ofRows;
	}
	const entry = findEntryOfCheck(lead, lead);
	return entry === undefined ? undefined : {...ofRows, accept: [...(ofRows.accept ?? []), entry]};
}
