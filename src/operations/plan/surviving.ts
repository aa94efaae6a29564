/** Questions about the forecast state of a cluster. */
import type {DeviceId} from '../../core/ids.ts';
import type {SurvivingState} from '../../outcome/forecast/surviving-state.types.ts';

export type WithState = {readonly surviving: SurvivingState};

export const isPowered = ({surviving}: WithState, server: DeviceId): boolean =>
	surviving.powered.has(server);

export const isQuorate = ({surviving}: WithState, node: DeviceId): boolean =>
	surviving.quorate?.has(node) === true;

export const quorateNodes = ({surviving}: WithState): readonly DeviceId[] => [
	...(surviving.quorate ?? []),
];

export const reachesStore = ({surviving}: WithState, store: string, server: DeviceId): boolean =>
	surviving.users.get(store)?.has(server) === true;
