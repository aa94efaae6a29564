/** The user's containers as targets. They are no part of a design, and come from a compose file or from `attach`. */
import {invalid} from '../../core/errors.ts';
import {suggest} from '../../core/nearest.ts';
import {type ContainerOnNode, containerText} from '../interface/containers.ts';
import type {Target} from './_target.types.ts';

export function containerTarget(container: ContainerOnNode): Target {
	const name = containerText(container);
	return {
		kind: 'container',
		selector: `container:${name}`,
		name,
		devices: [],
		cables: [],
		container,
	};
}

/** `NAME` finds a service's containers on all nodes, and `NAME@NODE` one of them. Throws `unknown-name`. */
export function containersNamed(
	all: readonly ContainerOnNode[],
	wanted: string,
): readonly ContainerOnNode[] {
	const found = all.filter(container =>
		[container.name, containerText(container)].includes(wanted),
	);
	if (found.length > 0) {
		return found;
	}
	const valid = [...new Set(all.map(({name}) => name)), ...all.map(containerText)];
	const remedy =
		all.length === 0
			? 'Place the services of a compose file with `compose`.'
			: suggest(wanted, valid, 'Valid');
	throw invalid('unknown-name', `There is no container "${wanted}".`, remedy);
}
