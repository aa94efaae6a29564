/** The steps that add cables and addresses before their corosync link, and remove them after it. */
import {compact, difference} from 'es-toolkit/array';
import {joined} from '../../../core/text.ts';
import {groupBy} from '../../../core/group-by.ts';
import {nameRanges} from '../../../core/name-ranges.ts';
import {shellLine} from '../../../core/shell-line.ts';
import {proxmoxVersion, addressesOf} from '../../procedures/servers.ts';
import type {Commands, PlanStep} from '../../procedures/step.types.ts';
import {permanentLines, permanentText, pingLoop, LINKS_COMMAND} from '../../procedures/health.ts';
import {runEach} from '../../procedures/blocks.ts';
import {runOn, instruction, manualStep} from '../../procedures/shell.ts';
import {type AddressChange, addressChanges, stillNeeded} from './addresses.ts';
import type {DesignDifference} from './differences.ts';
import {ownSetupText} from './new-nodes.ts';
import {type ChangeScope, corosyncEndsOf} from './scope.ts';

/** Names the changed hardware, such as "the servers pve4 and pve5, and the cable pve4-sw1". */
function hardwareWords(differences: readonly DesignDifference[]): string {
	const kinds = groupBy(differences, ({path}) =>
		path.length > 2 ? 'interfaces' : (path[0] ?? ''),
	);
	const phrases = [...kinds].map(([section, sectionDifferences]) => {
		const names = sectionDifferences.map(({path: [, name, , port]}) =>
			[name, port].filter(Boolean).join('.'),
		);
		return `the ${names.length === 1 ? section.replace(/(?<=ch)es$|s$/, '') : section} ${joined(nameRanges(names))}`;
	});
	return phrases.join(', and ');
}

const hardwareOnlyIn = (
	side: 'before' | 'after',
	differences: readonly DesignDifference[],
): readonly DesignDifference[] =>
	differences.filter(
		difference =>
			difference.kind === 'hardware' &&
			difference.path[0] !== 'hosts' &&
			difference[side] !== undefined,
	);

const addressCommand = (verb: string, address: string, port: string): string =>
	shellLine(['ip', 'address', verb, address, 'dev', port]);

export function prepareSteps(
	scope: ChangeScope,
	differences: readonly DesignDifference[],
): readonly PlanStep[] {
	const hardware = hardwareOnlyIn('after', differences);
	const lists = differences
		.filter(({kind, path}) => kind === 'list' && path[1] !== 'fencing')
		.map(({path}) => `\`${path.join('.')}\``);
	const changes = addressChanges(scope, differences);
	const addresses = (verb: string): readonly Commands[] =>
		changes.flatMap(({node, port, after}) =>
			after === null ? [] : runOn([node], addressCommand(verb, after, port)),
		);
	const pings = pingsOnNewLinks(scope);
	const written = permanentChecks(
		scope,
		changes.filter(({after}) => after !== null),
	);
	if (hardware.length === 0 && pings.length === 0) {
		return [];
	}
	const texts = compact([
		hardware.length > 0 &&
			`Install and configure ${hardwareWords(hardware)}. \`${shellLine(['ringproof', 'export', scope.next.file])}\` writes the network configuration.`,
		ownSetupText(scope),
		lists.length > 0 && `Bring ${joined(lists)} in line with the new design.`,
		addresses('add').length > 0 &&
			'The new addresses come beside the old ones. Write them into the permanent network configuration too.',
	]);
	return [
		manualStep({
			title: 'Prepare the network',
			...(texts.length > 0 && {text: texts.join(' ')}),
			commands: addresses('add'),
			check: instruction(`Every new address answers.${permanentText(written, 'address')}`, [
				...pings,
				...written,
			]),
			wayBack:
				texts.length === 0
					? null
					: instruction(
							'Take them away again, also from the permanent network configuration. corosync does not use them yet.',
							addresses('del'),
						),
		}),
	];
}

function permanentChecks(
	{old}: ChangeScope,
	changes: readonly AddressChange[],
): readonly Commands[] {
	const byNode = groupBy(changes, ({node}) => node);
	return runEach([...byNode.keys()], device =>
		permanentLines(
			old,
			{device, ports: byNode.get(device)?.map(({port}) => port) ?? []},
			'address',
		),
	);
}

function pingsOnNewLinks({old, next, kept}: ChangeScope): readonly Commands[] {
	const fresh = difference(addressesOf(corosyncEndsOf(next)), addressesOf(corosyncEndsOf(old)));
	return runOn(fresh.length === 0 ? [] : kept, pingLoop(fresh));
}

export function cleanUpSteps(
	scope: ChangeScope,
	differences: readonly DesignDifference[],
): readonly PlanStep[] {
	const hardware =
		stillNeeded(scope, differences).length > 0 ? [] : hardwareOnlyIn('before', differences);
	const changes = addressChanges(scope, differences).filter(
		({before, keptFor}) => before !== null && keptFor === null,
	);
	const addresses = (verb: string): readonly Commands[] =>
		changes.flatMap(({node, port, before}) =>
			runOn(
				[node],
				[
					// Linux otherwise removes all addresses of a subnet together with the first.
					...(verb === 'del'
						? [shellLine(['sysctl', `net/ipv4/conf/${port}/promote_secondaries=1`])]
						: []),
					addressCommand(verb, before ?? '', port),
				],
			),
		);
	const written = permanentChecks(scope, changes);
	const names =
		proxmoxVersion(scope.old) > 0
			? ' Neither /etc/hosts nor a `network=` in /etc/pve/datacenter.cfg may still depend on them.'
			: '';
	const texts = compact([
		hardware.length > 0 &&
			`corosync no longer uses ${hardwareWords(hardware)}. Make sure that nothing else does.`,
		changes.length > 0 &&
			`Log in over the new addresses, and remove the old ones from the permanent network configuration too.${names}`,
	]);
	return texts.length === 0
		? []
		: [
				manualStep({
					title: 'Take away what is no longer used',
					text: texts.join(' '),
					commands: addresses('del'),
					check: instruction(
						`Every link is still \`connected\`${changes.length > 0 ? ', and the old addresses are gone' : ''}.${permanentText(written, 'address')}`,
						[
							...runOn(
								scope.kept,
								compact([LINKS_COMMAND, changes.length > 0 && 'ip -br address']),
							),
							...written,
						],
					),
					wayBack: instruction(
						'Put it back, also in the permanent network configuration.',
						addresses('add'),
					),
				}),
			];
}
