/**
 * The numbers that weighing uses beside the weights of causes.ts. They are fitted to the logs in the tests, not derived:
 * `npm run bench logs` shows what a change does.
 */

/** The result of one test: a factor from 0 to 1 by which a cause's weight is multiplied, and what speaks against the cause. */
export type Fit = readonly [share: number, doubt: string | null];

// When the fault happened.
export const LOGGED_AFTER_SYMPTOM: Fit = [0.9, 'it was logged after the first symptom'];
export const OVER_BEFORE_BREAK: Fit = [0.7, 'it was over before the ring broke'];
export const OVER_LONG_BEFORE: Fit = [0.2, 'it was over well before the loss'];
export const REPEATED_SINCE_LONG: Fit = [0.85, null];
export const LIVED_WITH: Fit = [0.35, 'it began long before, and the cluster lived with it'];
export const bootedSince = (node: string): Fit => [0.2, `${node} had booted since`];
export const POWER_WAS_BACK: Fit = [0.2, 'the power was back by then'];
export const SMALL_PACKETS_LOST: Fit = [0.55, 'small packets were lost too'];
export const wasBackByThen = (node: string): Fit => [0.55, `${node} was back by then`];
export const hadStoppedRunning = (node: string): Fit => [
	0.55,
	`${node} had stopped running at that time`,
];
export const CONTACT_LOST_BEFORE: Fit = [0.55, 'corosync had lost contact before'];

// Where the fault happened, and what it can cause.
export const nodeNotLost = (node: string): Fit => [0.3, `${node} was not lost at that time`];
export const notAMember = (node: string): Fit => [0.6, `${node} is not known as a member`];
export const OTHER_KIND_OF_LOSS: Fit = [0.45, 'it does not lead to this kind of loss'];
export const OTHER_NODE_FELL: Fit = [0.7, 'another node went down at that time'];
export const SEVERAL_LINKS_ONE_TUNNEL: Fit = [
	0.55,
	'several links of corosync failed together, and a tunnel carries only one',
];
export const OTHER_KIND_OF_TROUBLE: Fit = [0.45, 'it does not lead to this kind of trouble'];
export const noLinkWentDown = (node: string): Fit => [0.4, `no link of ${node} went down`];
export const OTHERS_LOST_EACH_OTHER: Fit = [0.55, 'the other nodes lost each other too'];
export const otherNodeLost = (lost: string, suspect: string): Fit => [
	0.4,
	`the others lost ${lost}, not ${suspect}`,
];

// Whether a port that went down carries corosync.
export const BOND_FAILED_OVER: Fit = [0.55, 'its bond failed over to another port'];
export const portIgnoredBefore = (port: string): Fit => [
	0.55,
	`${port} was down at other times too, and corosync did not notice`,
];
export const linksKeptAWhile = (port: string): Fit => [
	0.8,
	`corosync kept its links for a while after ${port} went down`,
];
export const severalLinksOnePort = (port: string): Fit => [
	0.8,
	`corosync lost several links, and ${port} is one port`,
];
export const recoveredWhilePortDown = (port: string): Fit => [
	0.7,
	`the cluster re-formed while ${port} was still down`,
];
export const upInTime = (port: string): Fit => [
	0.5,
	`${port} was up again before corosync noticed anything`,
];
export const linksLostBefore = (port: string, howLong: 'long' | 'seconds' | 'just'): Fit => [
	{long: 0.5, seconds: 0.6, just: 0.8}[howLong],
	`corosync had lost its links before ${port} went down`,
];
export const onlyPairLost = (isOwnPair: boolean): Fit => [
	isOwnPair ? 0.8 : 0.5,
	'only two nodes lost each other',
];
export const lossOutlastedPort = (port: string, isByFar: boolean): Fit => [
	isByFar ? 0.62 : 0.8,
	`the loss went on after ${port} was up again`,
];

// These apply to logs that show no loss.
export const UNNOTICED: Fit = [0.45, 'corosync noticed nothing at that time'];
export const MAY_BE_UNUSED: Fit = [0.75, 'no line shows that the cluster uses it'];

/** The weights of causes that follow from several lines, or from a missing one. */
export const INFERRED_WEIGHTS = {
	/** A log stops in the middle, and a boot follows. */
	logBreaksOff: 0.8,
	/** A lost node boots so late that a watchdog or fencing may have reset it. */
	bootedMaybeReset: 0.45,
	/** A lost node boots before a watchdog would have reset it. */
	bootedSoon: 0.65,
	/** A daemon starts again, and no line shows its stop. */
	startedWithoutStop: 0.68,
	/** A log ends before the peers lose the node. */
	logEndsBeforeLoss: 0.6,
	/** Other daemons lose corosync, and no line shows its stop. */
	daemonLostWithoutStop: 0.7,
	/** The boot after a crash reports a hardware error. */
	hardwareErrorAtBoot: 0.95,
	/** The kernel kills a cluster daemon for lack of memory. */
	clusterDaemonKilled: 0.9,
	/** A fault of the network is logged just after a port of that node lost its link, or one of its CPUs got stuck. */
	afterEarlierFault: 0.6,
} as const;
