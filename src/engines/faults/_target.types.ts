/** What a fault is aimed at, after its selector was resolved on a network. */
import type {CableId, DeviceId} from '../../core/ids.ts';
import type {ContainerOnNode} from '../interface/containers.ts';

export type TargetKind =
	| 'node'
	| 'switch'
	| 'provider'
	| 'cable'
	| 'site'
	| 'overlay'
	| 'shared-risk'
	| 'group'
	| 'container';

export type Target = {
	readonly kind: TargetKind;
	/** The selector that names exactly this: `node:serveur1`, `cable:fibre`. */
	readonly selector: string;
	/** The name alone, for titles and run ids: `serveur1`. */
	readonly name: string;
	/**
	 * The devices that the target covers, such as a provider's routers or everything at a site. For an overlay these are
	 * its servers, or all members of a mesh.
	 */
	readonly devices: readonly DeviceId[];
	/** The target's own cables, if it is a cable or a shared risk, and those that end at its devices. */
	readonly cables: readonly CableId[];
	readonly container?: ContainerOnNode;
};
