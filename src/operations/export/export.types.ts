/** What an export is made from, and what the runbook adds to a step. */
import type {DeviceId} from '../../core/ids.ts';
import type {DesignSpec} from '../../model/design/design.types.ts';
import type {Cluster} from '../../model/network/cluster.types.ts';
import type {Network} from '../../model/network/network.types.ts';
import type {Routing, RoutingServer} from '../../model/network/routing.types.ts';
import type {AddressHolder, FloatingAddress} from '../../model/network/workload.types.ts';
import type {Step} from '../procedures/step.types.ts';

export type ExportContext = {
	readonly network: Network;
	/** `null`: only the compiled network is known. */
	readonly spec: DesignSpec | null;
	readonly lab: LabConfigs;
	readonly verdict: ExportVerdict;
};

/** The sentences that an export opens with. */
export type ExportVerdict = {
	readonly headline: string;
	/** The worst flaw that blocks, or `null` if none does. */
	readonly flaw: string | null;
	/** What to do before building, in Markdown. */
	readonly next: string;
};

/** The live lab's own generators, so that what was proven is what is shipped. */
export type LabConfigs = {
	readonly corosyncConf: (cluster: Cluster) => string;
	readonly frrConf: (routing: Routing, server: RoutingServer) => string;
	readonly addressFiles: (
		address: FloatingAddress,
		holder: AddressHolder,
	) => readonly {readonly path: string; readonly content: string; readonly mode: number}[];
	readonly addressCommand: (address: FloatingAddress, holder: AddressHolder) => readonly string[];
};

/** A step of the runbook. Its texts are Markdown. Without commands or tables, the whole step is left to the reader. */
export type SetupStep = Step & {
	readonly tables?: readonly RunbookTable[];
	/** What the proof relies on and the step does not set up. */
	readonly left?: readonly string[];
	/** Installed by the first step, while the old network still works. */
	readonly packages?: readonly Packages[];
	readonly files?: readonly ServerFile[];
};

/** Cells are plain text. */
export type RunbookTable = {
	readonly title?: string;
	readonly text?: string;
	readonly head: readonly string[];
	readonly rows: readonly (readonly string[])[];
};

export type Packages = {readonly on: readonly DeviceId[]; readonly names: readonly string[]};

export type ServerFile = {
	readonly device: DeviceId;
	/** Absolute, on the server. */
	readonly path: string;
	readonly text: string;
	/** Default: 0o644. */
	readonly mode?: number;
	/** `apply.sh install SET` installs it. Without one, a command of its step does. */
	readonly set?: string;
};
