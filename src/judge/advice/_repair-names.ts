/** The names of the repairs that the search treats in a special way. A repair's id is its name, which may be followed by a colon and its target. */

export const REPAIRS = {
	witness: 'witness',
	moveCables: 'move-cables',
	secondTrunk: 'second-trunk',
	secondSwitch: 'second-switch',
	secondSupply: 'second-supply',
	separateRisk: 'separate-risk',
	mlagPair: 'mlag-pair',
	correctSlip: 'correct-slip',
} as const;

export type RepairName = (typeof REPAIRS)[keyof typeof REPAIRS];

export const isRepairNamed = (id: string, ...names: readonly RepairName[]): boolean =>
	names.some(name => id === name || id.startsWith(`${name}:`));
