/** The code that decides, in parts, each with its own tests: what only another part's tests would show counts as unnoticed. */

export type Part = {
	/** Folders of the project, or files without their `.ts`. */
	readonly code: readonly string[];
	/** Folders of `test`, or files without their `.test.ts`. */
	readonly tests: readonly string[];
	/** How many mistakes are tried; fewer where the tests simulate. */
	readonly sampleCount: number;
};

export const PARTS: Readonly<Record<string, Part>> = {
	rules: {
		code: ['src/model/cluster', 'src/judge/checks', 'src/judge/scoring'],
		tests: ['model/cluster', 'judge/checks', 'judge/scoring'],
		sampleCount: 500,
	},
	impact: {
		code: ['src/judge/impact'],
		tests: ['judge/impact', 'judge/scoring', 'app/one-comparison'],
		sampleCount: 50,
	},
	compare: {
		code: ['src/app/compare'],
		tests: [
			'app/acceptances',
			'app/baseline-harm',
			'app/baseline-seeds',
			'app/compare',
			'app/failed-settings',
			'app/known-costs',
			'app/newly-unanswered',
			'app/not-judged',
			'app/one-comparison',
			'app/second-subject',
			'cli/reviewer',
			'judge/scoring/changes',
			'judge/scoring/compare',
			'judge/scoring/expectation-subjects',
			'judge/scoring/renamed-parts',
			'judge/scoring/slower-than-baseline',
			'report/comparison',
		],
		sampleCount: 30,
	},
	harm: {
		code: ['src/engines/outcome/harm'],
		tests: [
			'engines/outcome',
			'judge/scoring/address-harm',
			'judge/scoring/earned-passes',
			'judge/impact/splits',
		],
		sampleCount: 30,
	},
	delays: {
		code: ['src/model/network/delays'],
		tests: [
			'model/network/delays',
			'model/network/light',
			'model/network/spans',
			'model/network/pinged-paths',
			'model/network/pings',
			'app/printed-pings',
		],
		sampleCount: 50,
	},
	pings: {
		code: [
			'src/app/ping',
			'src/operations/pings',
			'src/model/network/compile/ping-figures',
			'src/model/network/compile/pinged-delays',
			'src/model/network/compile/pings',
		],
		tests: [
			'app/ping',
			'app/printed-pings',
			'model/network/pinged-paths',
			'model/network/pings',
			'operations/pings',
			'operations/import/measured',
		],
		sampleCount: 80,
	},
	answers: {
		code: ['src/judge/scoring/answers'],
		tests: [
			'judge/scoring',
			'judge/assumptions',
			'judge/checks/under-load',
			'judge/impact/derived-users',
			'report/answers',
			'report/brief',
			'report/latency-bars',
			'report/measured-latency',
			'model/network/delays',
		],
		sampleCount: 40,
	},
	compose: {
		code: ['src/engines/docker/compose', 'src/engines/outcome/expectations/command-answer'],
		tests: [
			'engines/docker/compared-images',
			'engines/docker/compose',
			'engines/docker/compose-files',
			'engines/docker/compose-keys',
			'engines/outcome/containers/services',
			'engines/scenario/command-answers',
			'engines/scenario/commands',
		],
		sampleCount: 100,
	},
	advice: {
		code: ['src/judge/advice', 'src/app/advise'],
		tests: ['judge/advice'],
		sampleCount: 30,
	},
};
