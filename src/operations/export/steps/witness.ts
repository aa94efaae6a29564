/** What a witness needs that no command sets up. */
import type {Network} from '../../../model/network/network.types.ts';
import {deviceOf} from '../../../model/network/queries/lookup.ts';
import {plugsBeneath} from '../../../model/network/queries/ports-beneath.ts';
import {formatNameRanges} from '../../procedures/blocks.ts';
import {serversWithoutHbas} from '../../procedures/servers.ts';
import type {SetupStep} from '../export.types.ts';
import {leftToReader} from '../step-parts.ts';

export function witnessStep(network: Network): SetupStep {
	const left = bondedToSites(network).map(
		witness =>
			`When a site fails, its line has to drop the link at ${formatNameRanges([witness])}, or the bond stays on the dead site. ` +
			'A VPN does not do that, and a carrier’s line only with link-loss forwarding. Test it by switching off the switch at each far end.',
	);
	return leftToReader('Witness', ...left);
}

/** The servers with a bond whose lines end at two other sites. */
const bondedToSites = (network: Network): readonly string[] =>
	serversWithoutHbas(network)
		.filter(({id, site, ports}) =>
			ports.some(({name, over}) => {
				const isBond = over?.kind === 'bond' && over.mode === 'active-backup';
				const plugs = isBond ? plugsBeneath(network, {device: id, port: name}) : [];
				const sites = plugs.flatMap(({to}) => deviceOf(network, to.device).site ?? []);
				return new Set(sites.filter(other => other !== site)).size > 1;
			}),
		)
		.map(({id}) => id);
