/** Explains how the faults come about that no requirement covers, such as a hung switch. */
import type {FaultEvent} from '../../engines/interface/history.types.ts';
import type {ScenarioRun} from '../../engines/interface/run.types.ts';
import type {Cable, Network} from '../../model/network/network.types.ts';
import {cableOf, deviceOf} from '../../model/network/queries/lookup.ts';
import {workingLinks} from '../../model/network/queries/unjoined-pairs.ts';
import {groupBy} from '../../core/group-by.ts';
import {counted} from '../../core/text.ts';

const SILENT_SWITCH =
	'A firmware fault or a switching loop stops traffic while all links stay up, so nothing fails over by link state.';
const HUNG_NODE =
	'A node stops answering without going down, as under memory pressure or with a hung disk.';

/** Goes by the kind of the run's first fault. */
export function explainFaultOrigin(network: Network, {events}: ScenarioRun): string {
	const fault = events.find(event => event.kind === 'fault');
	const allLinks = workingLinks(network).length < 2 ? '' : ' on every corosync link';
	const cuts = fault?.effects.filter(({kind}) => kind === 'cut').length ?? 0;
	const origins = new Map([
		[
			'non-transitive-partition',
			cuts > 0
				? `This takes ${counted(cuts, 'broken cable')}, or a firewall rule that blocks just that pair${allLinks}.`
				: `This takes a firewall rule or a duplicate address that blocks just that pair${allLinks}.`,
		],
		[
			'partition',
			`This takes any fault that separates these nodes${allLinks}, such as a cut ${cutsDuct(network, fault) ? 'duct' : 'cable'} or a firewall rule.`,
		],
		['switch-hang', SILENT_SWITCH],
		['broadcast-storm', SILENT_SWITCH],
		['node-freeze', HUNG_NODE],
		['daemon-freeze', HUNG_NODE],
	]);
	return (
		origins.get(fault?.fault ?? '') ??
		explainSilentDrops(network, fault) ??
		`The scenario injects it: ${fault?.title ?? 'see its steps'}.`
	);
}

/** Whether the fault cuts every cable between two sites, as a duct would. A partition may spare those of the storage. */
function cutsDuct(network: Network, fault: FaultEvent | undefined): boolean {
	const cut = new Set(
		fault?.effects.flatMap(effect => (effect.kind === 'cut' ? effect.cable : [])),
	);
	const sitesOf = ({a, b}: Cable) => [a, b].map(({device}) => deviceOf(network, device).site ?? '');
	const lines = network.cables.filter(cable => new Set(sitesOf(cable)).size > 1);
	return [...groupBy(lines, line => sitesOf(line).toSorted().join()).values()].some(duct =>
		duct.every(({id}) => cut.has(id)),
	);
}

function explainSilentDrops(network: Network, fault: FaultEvent | undefined): string | null {
	const what = isOfUplinks(network, fault)
		? 'A fault in the provider’s network'
		: 'A dirty fibre, a failing transceiver or a broken wire pair';
	return dropsSilently(fault) ? `${what} drops frames while the link stays up.` : null;
}

const dropsSilently = (fault: FaultEvent | undefined): boolean =>
	(fault?.fault === 'cable-cut' || fault?.fault === 'impairment') &&
	fault.effects.some(effect =>
		effect.kind === 'impair'
			? Boolean(
					effect.settings.lossRatio ?? effect.settings.burstLoss ?? effect.settings.corruptRatio,
				)
			: effect.kind === 'cut' && effect.mode === 'silent',
	);

const isOfUplinks = (network: Network, fault: FaultEvent | undefined): boolean =>
	fault?.effects.every(
		effect => 'cable' in effect && cableOf(network, effect.cable).kind === 'uplink',
	) === true;
