/** The long suites have two halves. CI runs `core`, and `npm run test:all` also runs `side`. */
import {isIn} from './rooms.ts';

/** The long and the slow tests of these folders and files are the side half. All others are the core's. */
export const SIDE = [
	// import, export, audit, plan and explain
	'operations',
	'live/acceptance',
	'live/change',
	'live/export',
	'live/exported-corosync',
	'live/ifupdown2',
	'live/import',
	'live/rehearsal-addresses',
	'live/rehearsal-ceph',
	'live/rehearsal-links',
	'live/rehearsal-nodes',
	'live/rehearsal-pcs',
	'live/rehearsal-pcs-changes',
	'live/ssh-state',
	'long/plan-yes',
	'long/rehearsal',

	// explore and the studio
	'judge/explore',
	'long/explore-overruled',
	'studio',
	'live/studio',
	'long/studio-replay',

	// The packages, and what they need of a host
	'machine',
	'live/capabilities',
	'long/library-bundle',
	'long/package',
	'long/portable',

	// The manual's examples and pipelines
	'docs',
	'live/pipelines',
	'live/readme-example',
	'live/service-example',
	'long/guide',
	'long/help-examples',
	'long/pasted-pipelines',

	// Sweeps over all commands and formats, of which `npm test` has samples
	'cli',
	'fuzz',
	'hostile',
	'long/against',
	'report',

	// Sweeps over advice and drafts. Their laws, and all that guards a verdict, are the core's.
	'judge/advice',
	'long/advice-ends-well',
	'long/drafts-in-the-lab',
	'long/idle-purchases',
	'long/proven-steps',
	'long/way-out',
	'model/draft/draft',

	// The project's own tools
	'differences',
	'runner',
];

/** These files are in both halves. The core has a sample of their designs, and the side half has all. */
export const SAMPLED = [
	'app/compare/each-edit',
	'long/agreement',
	'long/exit-codes',
	'long/expectation-laws',
	'long/held-failures',
	'long/measured-steps',
	'long/name-laws',
	'long/offer-laws',
	'long/one-answer',
	'long/one-verdict',
	'long/purchase-laws',
	'long/repair-laws',
	'long/restart-bound',
	'long/seen-harm',
	'long/silent-failures',
	'long/step-laws',
	'long/test-laws',
];

/** The half that `test/run.mjs` asks for, if it asks for one. */
const HALF = process.env['RINGPROOF_HALF'];

/** Whether a file has long tests in that half. The path is below `test`. */
export function isInHalf(path: string, half = HALF): boolean {
	const isAmong = (parts: readonly string[]): boolean => parts.some(part => isIn(part, path));
	return half === undefined || isAmong(SAMPLED) || isAmong(SIDE) === (half === 'side');
}

/** Every fourth of the cases in the core half, and otherwise all. Only the files of `SAMPLED` call it. */
export const sampled = <Case>(cases: Iterable<Case>, half = HALF): readonly Case[] =>
	[...cases].filter((_, index) => half !== 'core' || index % 4 === 0);
