/** Exports each machine's configuration and a runbook, with the code that also configures the live lab. It creates no keys. */
import type {DesignSpec} from '../../model/design/design.types.ts';
import {parseDesignDraft} from '../../model/design/load-design.ts';
import {formatCorosyncConf} from '../../engines/docker/corosync/corosync-conf.ts';
import {formatFrrConf} from '../../engines/docker/routing/frr-conf.ts';
import {addressCommand, addressFiles} from '../../engines/docker/workload/address-files.ts';
import {exportedFiles, type ExportedFile} from '../../operations/export/index.ts';
import type {Network} from '../../model/network/network.types.ts';
import type {Design} from '../design/design.ts';
import {forecastVerdict} from './verdict.ts';

export function exportDesign({file, text, network}: Design): readonly ExportedFile[] {
	return exportNetwork(network, parseDesignDraft(text, file).spec);
}

export function exportNetwork(
	network: Network,
	spec: DesignSpec | null = null,
): readonly ExportedFile[] {
	return exportedFiles({
		network,
		spec,
		verdict: forecastVerdict(network),
		lab: {
			corosyncConf: cluster => formatCorosyncConf(cluster, 'server'),
			frrConf: formatFrrConf,
			addressFiles,
			addressCommand: (address, holder) =>
				addressCommand(`address:${address.name}`, address, holder),
		},
	});
}
