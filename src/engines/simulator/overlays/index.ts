/** The simulated overlays, one kind a file. */
import type {Overlay} from '../../../model/network/network.types.ts';
import type {World} from '../world.ts';
import {createOpenvpn} from './openvpn/openvpn.ts';
import {createOpenvpnP2p} from './openvpn-p2p.ts';
import type {SimulatedOverlay} from './overlay.types.ts';
import {createPeerOverlay} from './peers.ts';
import {createStateless} from './stateless.ts';
import {createTinc} from './tinc/tinc.ts';
import {createWireguard} from './wireguard.ts';

/** The versions of the daemons whose sources the models follow. */
export const MODELLED_TUNNELS = {
	openvpn: 'model of 2.6',
	tinc: 'model of 1.0.36',
};

/** Puts the overlay into the world: its daemons, not yet started, and its ways. */
export function createOverlay(world: World, overlay: Overlay): SimulatedOverlay {
	const {options} = overlay;
	switch (options.kind) {
		case 'openvpn':
			return createOpenvpn(world, overlay, options);
		case 'openvpn-p2p':
			return createOpenvpnP2p(world, overlay, options);
		case 'tinc':
			return createTinc(world, overlay, options);
		case 'tailscale':
		case 'zerotier':
			return createPeerOverlay(world, overlay);
		case 'wireguard':
			return createWireguard(world, overlay);
		case 'gre':
		case 'vxlan':
			return createStateless(world, overlay);
	}
}
