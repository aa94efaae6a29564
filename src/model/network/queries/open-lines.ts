/** The copied lines that no model reads, and that nobody has confirmed to be harmless. */
import type {Network} from '../network.types.ts';
import {cablesBeneath} from './cables-beneath.ts';
import {devicesJoinedBy} from './cable-ends.ts';
import {memoize} from '../../../core/memoize.ts';

type OpenLine = Network['unconfirmed'][number] & {
	/** Whether an entry of `unconfirmed` asks about it already. */
	readonly isAsked: boolean;
};

/** Each is a question about the failures of its interface's cables, and of the devices that those lead to. */
export const listOpenLines = memoize((network: Network): readonly OpenLine[] =>
	(network.untestedLines ?? []).flatMap(({setting, port, servers}) => {
		const entries = network.unconfirmed.filter(({text}) => text.includes(setting));
		const cables = servers.flatMap(server => cablesBeneath(network, server, port));
		const farEnds = servers.flatMap(server =>
			cablesBeneath(network, server, port)
				.flatMap(cable => devicesJoinedBy(network, cable))
				.filter(device => device !== server),
		);
		const touched = network.failureDomains.filter(
			domain =>
				domain.cables.some(id => cables.includes(id)) ||
				domain.devices.some(id => farEnds.includes(id)),
		);
		const text =
			`Does \`${setting}\` on ${port} change a failover? No model reads it. ` +
			'If it does not, quote it in an entry of `unconfirmed` with `confirmed: true`.';
		return entries.some(({confirmed}) => confirmed)
			? []
			: {
					kind: 'dropped',
					text,
					worstCase: false,
					confirmed: false,
					failures: touched.map(({id}) => id),
					checks: [],
					isAsked: entries.length > 0,
				};
	}),
);

/** Such as `` `bond-min-links 2` on bond0 ``. */
export const nameUntestedLines = ({untestedLines = []}: Network): readonly string[] =>
	untestedLines.map(({setting, port}) => `\`${setting}\` on ${port}`);
