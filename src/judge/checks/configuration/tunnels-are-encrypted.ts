import {uniq} from 'es-toolkit/array';
import {underlayQuestion} from '../../../model/network/queries/nat.ts';
import {pathTo} from '../../../model/network/queries/path.ts';
import {readableAt} from '../../../model/network/queries/readable.ts';
import type {Network, Overlay} from '../../../model/network/network.types.ts';
import type {Check} from '../check.types.ts';
import {failed, notApplicable, passed} from '../_outcome.ts';
import {listed, joined} from '../../../core/text.ts';
import {failsFor} from '../_costs.ts';

export const tunnelsAreEncrypted: Check = {
	id: 'tunnels-are-encrypted',
	titles: {
		pass: 'Tunnels over public networks are encrypted',
		fail: 'Unencrypted tunnels cross a public network',
	},
	category: 'configuration',
	source:
		'openvpn(8), --cipher none; RFC 7348, section 7 (VXLAN) and RFC 2784 (GRE): ' +
		'frames pass readable and forgeable, which is fine where nobody else is on the wire.',
	gate: false,
	figures: {exposed: 'count'},
	costs: network =>
		failsFor(
			network.overlays
				.filter(overlay => !overlay.encrypts && publicNetworksUnder(network, overlay).length > 0)
				.map(({id}) => id),
		),
	judge({network}) {
		const unencrypted = network.overlays.filter(({encrypts}) => !encrypts);
		if (network.overlays.length === 0) {
			return notApplicable('The design has no tunnels.');
		}
		const exposed = unencrypted.flatMap(overlay => {
			const places = publicNetworksUnder(network, overlay);
			return places.length === 0 ? [] : [`${overlay.id} (over ${joined(places)})`];
		});
		const values = {unencrypted: unencrypted.map(({id}) => id).join(', '), exposed: exposed.length};
		if (exposed.length > 0) {
			return failed(
				{
					reason: `Unencrypted tunnels cross a public network: ${listed(exposed)}.`,
					remedy:
						'Use an encrypted tunnel such as WireGuard, or route these over a private network.',
				},
				values,
			);
		}
		return passed(
			unencrypted.length === 0
				? 'Every tunnel is encrypted.'
				: `Unencrypted tunnels cross private networks only: ${listed(unencrypted.map(({id}) => id))}.`,
			values,
		);
	},
};

/** The public networks that the tunnels' own packets cross. */
function publicNetworksUnder(network: Network, overlay: Overlay): readonly string[] {
	const crossed = overlay.tunnels.flatMap(({a, b}) => {
		const path = pathTo(network, underlayQuestion(network, overlay, {from: a, to: b}));
		return path === null ? [] : readableAt(network, path);
	});
	return uniq(crossed);
}
