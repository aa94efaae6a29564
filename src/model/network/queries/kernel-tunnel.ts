import {hasDaemon} from '../../overlays/index.ts';
import type {Network, Overlay} from '../network.types.ts';

/** The tunnel that a daemon's name stands for, if the kernel runs it. Such a tunnel is down while that daemon is. */
export const kernelTunnelOf = ({overlays}: Network, daemon: string): Overlay | undefined =>
	overlays.find(overlay => daemon === `overlay:${overlay.id}` && !hasDaemon(overlay));
