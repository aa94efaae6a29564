/** What the files on switches, routers and hosters' networks share. */
import type {DesignSpec} from '../../../model/design/design.types.ts';
import type {ImportedNode} from '../cluster/cluster.types.ts';
import type {RentedVlan} from '../cluster/rented.ts';

export type ClusterToWire = {
	readonly nodes: readonly ImportedNode[];
	readonly vlans: readonly RentedVlan[];
};

export type Wiring = {
	-readonly [Key in 'switches' | 'cables' | 'providers' | 'uplinks' | 'sharedRisks']: NonNullable<
		DesignSpec[Key]
	>;
};
