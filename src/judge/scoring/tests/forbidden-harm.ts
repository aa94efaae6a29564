/** Picks the unmentioned harm that the design's requirements forbid, and says which of them does. */
import {uniq} from 'es-toolkit/array';
import {capital, joined} from '../../../core/text.ts';
import {formatDurationMs} from '../../../core/units.ts';
import type {ScenarioRun} from '../../../engines/interface/run.types.ts';
import type {Survival} from '../../../model/design/presets/purposes.ts';
import type {Network, SurvivalDemands} from '../../../model/network/network.types.ts';
import type {HarmKind} from './schema.ts';
import {damagesData} from '../../../outcome/severity.ts';
import {isLasting, inState} from '../../../outcome/disruptions.ts';
import type {Disruption} from '../../../outcome/outcome.types.ts';
import {allowedInterruptionMs} from '../../impact/demands.ts';
import type {TestHarm, ForbiddenHarm} from './harm.types.ts';
import {findFailure} from '../../../outcome/catalogue/failures.ts';
import {judgedSinceMs} from './mentions.ts';
import {type Breach, findBreach} from './breaches.ts';

/** The expectations that mention a kind of harm. */
const KEYS: Partial<Record<HarmKind, readonly string[]>> = {
	guests: ['services', 'downtimeMax'],
	users: ['users', 'downtimeMax'],
	storage: ['storage'],
	addresses: ['addresses'],
	quorum: ['quorate', 'withoutQuorumMax'],
};

/** Returns `null` if there is none, or if the test is not judged this way. */
export function findForbiddenHarm(
	network: Network,
	run: ScenarioRun,
	harm: readonly TestHarm[],
): ForbiddenHarm | null {
	const sinceMs = judgedSinceMs(run);
	const breaches = (isJudged(run) ? harm : []).flatMap(found =>
		listJudged(found)
			.filter(({fromMs}) => fromMs >= sinceMs)
			.flatMap(outage => findBreach(network, run, outage) ?? [])
			.map(breach => ({found, ...breach})),
	);
	const first = breaches.find(({row}) => row !== undefined) ?? breaches[0];
	if (first === undefined) {
		return null;
	}
	const {row, loss, isOfEveryHaGuest} = first;
	const kept = uniq(breaches.map(({found}) => found));
	const failure = row === undefined || damagesData(loss) ? undefined : findFailure(network, row.id);
	return {
		harm: kept,
		...(isOfEveryHaGuest === true
			? EVERY_HA_GUEST
			: {requirement: describeRequirement(network.requirements.survival, first)}),
		remedy: describeRemedy(kept, failure?.acceptId ?? null),
	};
}

const EVERY_HA_GUEST = {
	claim: 'no stop of every HA guest',
	requirement: 'Every HA guest was down, and no expectation mentions that',
};

const isJudged = ({test, status}: ScenarioRun): boolean =>
	test?.failsOnForbiddenHarm === true && test.isByRequirements !== true && status === 'completed';

/** A reset counts by what it does to quorum and guests. Of the harm to data, the others have expectations or rows of their own. */
const listJudged = ({kind, entries = []}: TestHarm): readonly Disruption[] =>
	kind === 'data'
		? inState(entries, 'held-twice')
		: entries.filter(({subject}) => subject !== 'node');

const DEMANDS: Readonly<Record<Survival, string>> = {
	restart: 'that the cluster keeps quorum, and that guests keep running or restart',
	run: 'that guests on other nodes keep running, and that lost ones can be started there',
	frozen: 'that guests on other nodes keep running',
	accept: 'that no data is damaged',
};

function describeRequirement(survival: SurvivalDemands, breach: Breach): string {
	const {purpose, written = [], candidates} = survival;
	const {row, level} = breach;
	const source =
		row !== undefined && written.includes(row.class)
			? `\`requirements.survive.${row.class}: ${level}\``
			: `the ${candidates === undefined ? '' : 'guessed '}purpose \`${purpose}\``;
	const condition = row === undefined ? '' : `if ${row.title} fails, `;
	return capital(`${condition}${source} requires ${describeDemand(survival, breach)}`);
}

function describeDemand(survival: SurvivalDemands, {loss, level}: Breach): string {
	const limit = formatDurationMs(allowedInterruptionMs(loss, survival, () => 0));
	return loss.subject !== 'cluster' && !isLasting(loss) && !damagesData(loss) && level !== 'restart'
		? `that no outage lasts longer than ${limit}`
		: `${DEMANDS[level]}${level === 'restart' ? ` within ${limit}` : ''}`;
}

function describeRemedy(harm: readonly TestHarm[], acceptId: string | null): string {
	const keys = uniq(harm.flatMap(({kind}) => KEYS[kind] ?? [])).map(key => `\`${key}\``);
	const ways = [
		keys.length > 0 && `expect it (${keys.join(', ')})`,
		acceptId !== null && `add \`${acceptId}\` to the design’s \`requirements.accept\``,
		'give the test `failOnHarm: false`',
	].filter(way => way !== false);
	return `If this harm is intended, ${joined(ways, 'or')}.`;
}
