/** Starts a compose file for a user's test, and gives each container the same methods as a container of Testcontainers. */
import {unavailable, usage} from '../../core/errors.ts';
import {
	type ComposedContainer,
	containerText,
	type Containers,
} from '../../engines/interface/containers.ts';
import type {Placement} from '../../engines/scenario/commands/command.schema.ts';
import {placedNodes} from '../../engines/scenario/commands/plan-commands.ts';
import {MAPPED_HOST} from '../../engines/docker/attached/mapped-port.ts';
import {warn} from '../arguments.ts';
import {type LabTest, liveEngine} from './lab-test.ts';
import type {ServiceContainer} from './running-lab.types.ts';

export async function startServices(
	test: LabTest,
	file: string,
	placement: Placement,
): Promise<readonly ServiceContainer[]> {
	const engine = liveEngine(test, 'compose');
	const nodes = placedNodes(test.design.network, placement);
	const {containers, notes} = await engine.containers.compose({file, nodes});
	for (const text of notes) {
		warn(text);
		engine.record({kind: 'note', topic: 'compose', text, values: {}});
	}
	return containers.map(container => serviceContainer(engine.containers, container));
}

function serviceContainer({run}: Containers, container: ComposedContainer): ServiceContainer {
	const {name, node, id, ports} = container;
	return {
		name,
		node,
		getId: () => id,
		getHost: () => MAPPED_HOST,
		getMappedPort: port => {
			const mapped = ports.get(port);
			if (mapped === undefined) {
				throw usage(
					'unknown-name',
					`The service ${name} has no TCP port ${port}.`,
					'Add it to the service’s `ports`.',
				);
			}
			return mapped;
		},
		exec: async command => {
			const {state, ended} = run(
				container,
				typeof command === 'string' ? ['sh', '-c', command] : command,
			);
			await ended;
			const {exitCode, stdout, stderr} = state();
			if (exitCode === null) {
				throw unavailable(
					'node-down',
					`No command can start in ${containerText(container)} while it is down or frozen. ${stderr}`.trim(),
				);
			}
			return {exitCode, stdout, stderr};
		},
	};
}
