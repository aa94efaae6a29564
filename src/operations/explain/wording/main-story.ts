/**
 * Chooses which trouble is explained. An outage of the cluster comes first, then one of Ceph or of other storage, then a lost guest,
 * then damaged data, then whatever else went wrong. The losses of the others are added to it if they fall into its time, and listed apart if they do not.
 */
import {difference, uniq} from 'es-toolkit/array';
import type {Span} from '../../../engines/interface/timeline.ts';
import type {LoggedWarning, Period, OutageStory} from '../explanation.types.ts';
import {findCephIncidents} from '../timeline/ceph-incidents.ts';
import {type ReconstructedCluster, isSymptom} from '../timeline/onset.ts';
import {findGuestDeaths, unexplainedRecovery} from '../timeline/guest-losses.ts';
import type {Outage} from '../timeline/outages.ts';
import {findStorageIncidents} from '../timeline/storage-incidents.ts';
import type {Suspicion} from '../weighing/suspicion.types.ts';
import {describeCephIncidentLosses, cephStory} from './ceph-story.ts';
import {damageStory, findDamage, withDamage} from './damage-story.ts';
import {sentenceOf, stepAt} from './describe.ts';
import {guestStory} from './guest-story.ts';
import {describeStorageIncidentLosses, storageStory} from './storage-story.ts';
import {outageStory, troubleStory} from './story.ts';
import {describeLoggedWarnings} from './warnings.ts';

export type MainStory = {
	/** The main story, or `null` if the logs show no trouble. */
	readonly story: OutageStory | null;
	readonly isOutage: boolean;
	/** Whether the story is about storage or a guest, which corosync's lines would not explain. */
	readonly isOutsideCorosync: boolean;
	/** The incidents of storage and guests at other times. */
	readonly otherIncidents: readonly Period[];
	/** The warnings of logs that have no story. */
	readonly warnings: readonly LoggedWarning[];
};

/** An incident of Ceph, of other storage or of a guest. */
type Incident = Span & {
	readonly isOutage: boolean;
	readonly losses: () => readonly string[];
	/** `trouble` is what else went wrong in the cluster. */
	readonly story: (trouble: OutageStory | null) => OutageStory;
};

/** Storage notices a lost node later than corosync does. */
const NOTICED_MS = 120_000;

const isNear = (a: Span, b: Span): boolean =>
	a.fromMs <= b.toMs + NOTICED_MS && a.toMs >= b.fromMs - NOTICED_MS;

export function mainStory(
	state: ReconstructedCluster,
	worst: Outage | undefined,
	suspicions: readonly Suspicion[],
): MainStory {
	const incidents = incidentsOf(state, suspicions);
	const ofCluster =
		worst === undefined ? troubleStory(state, suspicions) : outageStory(worst, state, suspicions);
	const chosen = worst === undefined ? chosenOver(ofCluster, incidents[0]) : null;
	const found = chosen === null ? ofCluster : withTrouble(chosen.story, ofCluster);
	const isOutage = worst !== undefined || chosen?.incident.isOutage === true;
	const damage = findDamage(state.log);
	const [lead] = isOutage ? [] : damage;
	const story =
		lead === undefined ? found : withTrouble(damageStory(lead, found, state.log), found);
	const rest = incidents.filter(incident => lead !== undefined || incident !== chosen?.incident);
	const during = rest.filter(incident => story !== null && isNear(incident, story));
	const lostDuring = during.flatMap(({losses}) => losses());
	return {
		story:
			story &&
			withDamage({...story, lost: uniq([...story.lost, ...lostDuring])}, damage, state.log),
		isOutage: isOutage || lead !== undefined,
		warnings: story === null ? describeLoggedWarnings(suspicions, state) : [],
		isOutsideCorosync: chosen !== null || lead !== undefined,
		otherIncidents: difference(rest, during).map(({fromMs, toMs, losses}) => ({
			fromMs,
			toMs,
			text: losses().join(' '),
		})),
	};
}

/**
 * Lists all incidents, the worst first. Proxmox VE finds CephFS offline while Ceph is down, so Ceph goes before other
 * storage at the same time.
 */
function incidentsOf(
	{log}: ReconstructedCluster,
	suspicions: readonly Suspicion[],
): readonly Incident[] {
	const ofCeph = findCephIncidents(log).map(incident => ({
		...incident,
		isOutage: incident.blocksIo,
		losses: () => describeCephIncidentLosses(incident, log),
		story: () => cephStory(incident, log, suspicions),
	}));
	const ofStorage = findStorageIncidents(log).map(incident => ({
		...incident,
		isOutage: incident.losses.length > 0,
		losses: () => describeStorageIncidentLosses(incident, log),
		story: () => storageStory(incident, log, suspicions),
	}));
	const ofGuests = [...findGuestDeaths(log), ...unexplainedRecovery(log)].map(loss => ({
		fromMs: loss.atMs,
		toMs: loss.atMs,
		isOutage: loss.kind === 'guest-killed',
		losses: () => [sentenceOf(log, loss)],
		story: (trouble: OutageStory | null) => withSymptoms(guestStory(loss, log), trouble),
	}));
	const [[ceph], [storage]] = [ofCeph, ofStorage];
	const isStorageWorse =
		ceph !== undefined &&
		storage !== undefined &&
		!isNear(ceph, storage) &&
		storage.toMs - storage.fromMs > ceph.toMs - ceph.fromMs;
	const ofStores = isStorageWorse ? [...ofStorage, ...ofCeph] : [...ofCeph, ...ofStorage];
	return [...ofStores, ...ofGuests].sort((a, b) => Number(b.isOutage) - Number(a.isOutage));
}

/**
 * Returns the incident if it should be the main story. Unless it is an outage, corosync's trouble comes first, and so does a
 * named fault if the incident names none.
 */
function chosenOver(
	trouble: OutageStory | null,
	incident: Incident | undefined,
): {readonly incident: Incident; readonly story: OutageStory} | null {
	if (incident === undefined) {
		return null;
	}
	const story = incident.story(trouble);
	return incident.isOutage || trouble === null || !isMinor(story, trouble)
		? {incident, story}
		: null;
}

function isMinor(story: OutageStory, trouble: OutageStory): boolean {
	const [cause = null, otherCause = null] = [story.first?.cause, trouble.first?.cause];
	if (cause === null) {
		return otherCause !== null;
	}
	if (SAYS_LITTLE.has(cause)) {
		return otherCause !== null || trouble.timeline.some(isSymptom);
	}
	// A failed probe must not hide another fault, even if a port explains the probe.
	return (
		otherCause !== null &&
		otherCause !== cause &&
		story.timeline.every(({kind}) => SAYS_LITTLE.has(kind))
	);
}

/** Kinds of event that say little, because a single failed probe is enough to log them. */
const SAYS_LITTLE: ReadonlySet<string> = new Set(['storage-away', 'connect-failed']);

/** Adds corosync's trouble at that time to a guest's story, because what kills a guest often stalls corosync too. */
const withSymptoms = (story: OutageStory, trouble: OutageStory | null): OutageStory =>
	trouble !== null && isNear(story, trouble) && trouble.timeline.some(isSymptom)
		? {...story, lost: [...story.lost, ...trouble.lost], chain: trouble.chain}
		: story;

/** Adds a quote of the other trouble to an incident's story. */
function withTrouble(story: OutageStory, trouble: OutageStory | null): OutageStory {
	const first = trouble?.first ?? null;
	const isKnown = [story.first, ...story.timeline].some(step => step?.quote === first?.quote);
	return first === null || isKnown ? story : {...story, besides: [stepAt(first, first.text)]};
}
