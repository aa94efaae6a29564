/** Log rules for tunnel daemons and keepalived.  */
import type {TunnelLog} from '../../../model/overlays/_overlay.types.ts';
import type {Rule} from './sign.types.ts';

export const tunnelRules = ({title, up, down, started, stopped}: TunnelLog): readonly Rule[] => [
	{pattern: started, kind: 'tunnel-started', fields: {what: title}},
	{pattern: stopped, kind: 'tunnel-stopped', fields: {what: title}},
	{pattern: down, read: groups => ({kind: 'tunnel-down', what: title, ...peerIn(groups)})},
	{pattern: up, read: groups => ({kind: 'tunnel-up', what: title, ...peerIn(groups)})},
];

function peerIn(groups: readonly string[]): {readonly names?: readonly string[]} {
	const names = groups.filter(name => name !== '');
	return names.length === 0 ? {} : {names};
}

/** keepalived 1.x and 2.x (vrrp_scheduler.c, vrrp.c). */
export const KEEPALIVED: readonly Rule[] = [
	{pattern: /\((\S+?)\) Entering MASTER STATE/, kind: 'address-moved'},
];
