/** Log rules for tunnel daemons and keepalived.  */
import type {TunnelLog} from '../../../model/overlays/_overlay.types.ts';
import type {Rule} from './sign.types.ts';

export const tunnelRules = ({title, up, down, started, stopped}: TunnelLog): readonly Rule[] => [
	[started, 'tunnel-started', {what: title}],
	[stopped, 'tunnel-stopped', {what: title}],
	[down, groups => ({kind: 'tunnel-down', what: title, ...peerIn(groups)})],
	[up, groups => ({kind: 'tunnel-up', what: title, ...peerIn(groups)})],
];

function peerIn(groups: readonly string[]): {readonly names?: readonly string[]} {
	const names = groups.filter(name => name !== '');
	return names.length === 0 ? {} : {names};
}

/** keepalived 1.x and 2.x (vrrp_scheduler.c, vrrp.c). */
export const KEEPALIVED: readonly Rule[] = [[/\((\S+?)\) Entering MASTER STATE/, 'address-moved']];
