import {formatDurationMs} from '../../../core/units.ts';
import {asNote, isProxmox, NOT_PROXMOX} from '../_vendor-rules.ts';
import {failed, passed} from '../_outcome.ts';
import type {Check} from '../check.types.ts';
import {reformRemedy, describeReformTime} from './_reform.ts';
import {reformMsOf} from '../../../engines/readings/recovery.ts';

const SUGGESTED_MS = 30_000;

export const tokenAndConsensus: Check = {
	id: 'token-and-consensus',
	titles: {
		pass: 'Corosync re-forms within 30 s',
		fail: 'Corosync needs 30 s or more to re-form',
	},
	category: 'recovery',
	source:
		'pve-docs 9.2, pvecm, Changing the Token Coefficient: token and consensus together should stay below 30 s, with or without HA.',
	gate: false,
	costs: 'whole',
	judge({network}) {
		const {cluster} = network;
		if (cluster === null || !isProxmox(network)) {
			return NOT_PROXMOX;
		}
		const reason = `${describeReformTime(cluster)}; Proxmox VE suggests less than ${formatDurationMs(SUGGESTED_MS)}.`;
		const values = {tokenAndConsensusMs: reformMsOf(cluster)};
		return reformMsOf(cluster) < SUGGESTED_MS
			? passed(reason, values)
			: asNote(failed({reason, remedy: reformRemedy(cluster)}, values));
	},
};
