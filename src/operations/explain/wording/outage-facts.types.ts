/** What is known about one outage, before it is put into words. */
import type {Absence} from '../timeline/absences.ts';
import type {NodeStop} from '../timeline/node-stops.ts';
import type {Outage} from '../timeline/outages.ts';
import type {ClusterLog} from '../reading/cluster-log.ts';

export type OutageFacts = ClusterLog & {
	readonly outage: Outage;
	/** Nodes that went down during the outage, or began it. */
	readonly ends: readonly NodeStop[];
	/** The absences of nodes that were already away when the outage began, on purpose or not. */
	readonly earlier: readonly Absence[];
	/** Whether some node is known to have had quorum all the time. */
	readonly isRestQuorate: boolean;
	/** The observations from its first sign to its end. */
	readonly during: ClusterLog['observations'];
};
