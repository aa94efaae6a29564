/**
 * The commands that a device gets once its cables are plugged, in order: each step is one command of ip(8), bridge(8) or
 * ovs-vsctl(8), as its words, or a user-space driver that runs from then on.
 */
export type ToolCall = {
	readonly tool: 'ip' | 'bridge' | 'ovs-vsctl' | 'rp-bond' | 'rp-vlan';
	readonly words: readonly string[];
};
