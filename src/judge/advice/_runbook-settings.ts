/** A repair can make a design depend on a setting of the runbook. It then states that setting, as a draft does, and asks for it. */
import {joined} from '../../core/text.ts';
import {servingMachines} from '../../model/design/arrays.ts';
import type {DesignSpec} from '../../model/design/design.types.ts';
import {retriesOnlyLastPath} from '../../model/network/queries/disk-paths.ts';
import {listEntries} from './_sections.ts';

/** Makes a change, and states the settings that it needs. Returns the sentences that ask for them. */
export function withRunbookSettings(draft: DesignSpec, change: () => void): readonly string[] {
	const hadRstp = runsRstp(draft);
	const hadOnePath = listSinglePathDisks(draft);
	change();
	const needsEdgePorts = !hadRstp && runsRstp(draft) && draft.times?.edgePort === undefined;
	if (needsEdgePorts) {
		draft.times = {...draft.times, edgePort: '0s'};
	}
	const hasOnePath = listSinglePathDisks(draft);
	const needRetries = listEntries(draft.stack.iscsi).filter(
		([name, {keepsTrying}]) =>
			keepsTrying === undefined &&
			retriesOnlyLastPath(draft.stack.preset) &&
			hadOnePath.includes(name) &&
			!hasOnePath.includes(name),
	);
	for (const [, disk] of needRetries) {
		disk.keepsTrying = true;
	}
	const disks = joined(needRetries.map(([name]) => `\`${name}\``));
	return [
		...(needsEdgePorts ? ['Make the nodes’ ports edge ports.'] : []),
		...(needRetries.length > 0 ? [`Set up the runbook’s login retries for ${disks}.`] : []),
	];
}

const runsRstp = ({switches = {}}: DesignSpec): boolean =>
	Object.values(switches).some(({spanningTree}) => spanningTree === 'rstp');

const listSinglePathDisks = (spec: DesignSpec): readonly string[] =>
	listEntries(spec.stack.iscsi)
		.filter(
			([, {target, over}]) =>
				servingMachines(spec, [target].flat()).length * [over].flat().length === 1,
		)
		.map(([name]) => name);
