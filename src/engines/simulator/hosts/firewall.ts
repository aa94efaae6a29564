/** The rules on ports that a simulated packet meets. */
import {hasKind} from '../../../core/of-kind.ts';
import {type DaemonHop, type PortRule, ruleOnDaemon} from '../../interface/port-rules.ts';
import type {World} from '../world.ts';

/** Returns how a rule stops a packet to a daemon's port, or `undefined` if the packet passes. */
export const blockOn = ({network, active}: World, hop: DaemonHop): PortRule['mode'] | undefined =>
	hasKind(active, 'block-port') ? ruleOnDaemon(network, active, hop)?.mode : undefined;
