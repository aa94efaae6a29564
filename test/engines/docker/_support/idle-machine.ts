import type {PanelMachine} from '../../../../src/engines/docker/panel/panel.types.ts';

export const IDLE_MACHINE: PanelMachine = {
	unixUs: 0,
	processors: 2,
	load: 0,
	waitedUs: null,
	busyTicks: 0,
	idleTicks: 0,
	stallUs: 0,
	pausedUs: 0,
};
