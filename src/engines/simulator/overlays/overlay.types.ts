/** What the simulator calls on one overlay network, such as a tinc mesh or an OpenVPN star. `createOverlay` in index.ts makes one for each kind. */
export type SimulatedOverlay = {
	/** Whether every tunnel is up at both of its ends, which the bring-up waits for. WireGuard, and GRE or VXLAN without BFD, always count as up. */
	readonly allTunnelsUp: () => boolean;
	/**
	 * Restarts the tunnels' silence timeouts. It is called just before a fault, a repair or a reset changes the network.
	 *
	 * A real tunnel carries the cluster's traffic all the time, but a simulated daemon notices only its own pings. So each OpenVPN end whose
	 * path is open counts as having heard its peer now. With an even seed, tinc does the same for its UDP probes. The other kinds do nothing.
	 */
	readonly hearEverybody: () => void;
};
