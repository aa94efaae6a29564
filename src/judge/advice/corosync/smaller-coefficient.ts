import type {RepairKind} from '../_change.ts';
import {changeKey, ONE_COROSYNC_LINE} from '../_repair.ts';

/** What Proxmox VE writes for new clusters since 2026-02-12 (pve-cluster a7b1c76). */
const SMALLER_COEFFICIENT_MS = 125;
/** With fewer members the coefficient adds next to nothing. */
const MEMBERS_MIN = 5;

/** Lowers `token_coefficient`, the time that each further node adds to the token timeout. */
export const smallerCoefficient: RepairKind = ({network: {cluster}}) =>
	cluster === null ||
	cluster.members.length < MEMBERS_MIN ||
	cluster.totem.tokenCoefficientMs <= SMALLER_COEFFICIENT_MS
		? []
		: [
				{
					id: 'smaller-coefficient',
					title: 'Lower the token coefficient to 125 ms.',
					costs: ONE_COROSYNC_LINE,
					weakens: 'A ring that is slow by its length tolerates less jitter.',
					change: changeKey(
						['stack', 'corosync', 'totem', 'token_coefficient'],
						SMALLER_COEFFICIENT_MS,
					),
				},
			];
