/**
 * Differences between two nodes that Proxmox VE's own check does not see. A live migration needs processors of one vendor, and
 * packages on the target that are at least as new (pve-docs, qm.adoc, "Online Migration" and "CPU Type").
 */
import {naturalOrder} from '../../../core/name-ranges.ts';
import type {Facts, Guest, GuestTie} from '../../import/facts.types.ts';

/** The reports of a guest's node and of its target. Either may be missing. */
type Reports = readonly [source: Facts | undefined, target: Facts | undefined];

/** Models that every server of the last 15 years can run, if no flag is added. Without a model, a VM has `kvm64`. */
const PORTABLE = /^(cputype=)?(kvm64|kvm32|qemu64|qemu32|x86-64-v2(-AES)?)(,hidden=\w+)?$/;

/** These CPU types pass on every feature of the node's own processor. */
const PASSED_THROUGH = /(^|,|cputype=)(host|max)(,|$)/;

export function processorTie({kind, migration}: Guest, reports: Reports): GuestTie | null {
	const [source, target] = reports.map(report => report?.processors[0]);
	const cpu = migration.cpu ?? 'kvm64';
	if (kind !== 'vm' || source === undefined || target === undefined) {
		return null;
	}
	if (source.vendor !== target.vendor) {
		const between = `between processors of ${[source.vendor, target.vendor].sort().join(' and ')}`;
		return PASSED_THROUGH.test(cpu)
			? {effect: 'blocks', why: `\`cpu: ${cpu}\` can crash a running VM that moves ${between}`}
			: {
					effect: 'unsure',
					why: `a live migration ${between} is not guaranteed to work, whatever the CPU type`,
				};
	}
	const why = `\`cpu: ${cpu}\` needs the same features of the processors ${source.model} and ${target.model}`;
	return source.model === target.model || PORTABLE.test(cpu) ? null : {effect: 'unsure', why};
}

/** The packages that run a guest, the most telling first. */
const PACKAGES: Readonly<Record<Guest['kind'], readonly string[]>> = {
	vm: ['pve-qemu-kvm', 'qemu-server', 'pve-manager'],
	container: ['pve-container', 'pve-manager'],
};

export function versionTie({kind}: Guest, reports: Reports): GuestTie | null {
	const differences = PACKAGES[kind].flatMap(name => {
		const [sourceVersion, targetVersion] = reports.map(
			report => report?.versions.find(({value}) => value.name === name)?.value.version,
		);
		return sourceVersion === undefined ||
			targetVersion === undefined ||
			sourceVersion === targetVersion
			? []
			: {
					name,
					sourceVersion,
					targetVersion,
					isOlder: naturalOrder(targetVersion, sourceVersion) < 0,
				};
	});
	const found = differences.find(({isOlder}) => isOlder) ?? differences[0];
	if (found === undefined) {
		return null;
	}
	const {name, sourceVersion, targetVersion, isOlder} = found;
	return {
		effect: 'unsure',
		why: isOlder
			? `a target has an older version of ${name}, ${targetVersion} instead of ${sourceVersion}`
			: `a target has a newer version of ${name}, ${targetVersion} instead of ${sourceVersion}, so the way back leads to an older one`,
	};
}
