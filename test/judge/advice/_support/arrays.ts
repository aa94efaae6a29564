/** Arrays with one flaw each, and the repair that the finding has to name. */
import {parse, stringify} from 'yaml';
import {writtenMachines} from '../../../../src/model/design/arrays.ts';
import type {DesignSpec} from '../../../../src/model/design/design.types.ts';
import {drop, applySetting} from '../../../../src/model/edit/spec.ts';
import {arrayDesign, type ArrayShape} from '../../../_support/realistic/arrays.ts';

function flawed(shape: Partial<ArrayShape>, flaw?: (spec: DesignSpec) => void): string {
	const spec = parse(arrayDesign(shape)) as DesignSpec;
	flaw?.(spec);
	return stringify(spec);
}

function removeSecondPort(spec: DesignSpec, machines: RegExp): void {
	for (const [name, {interfaces}] of Object.entries(writtenMachines(spec))) {
		if (machines.test(name)) {
			drop(interfaces, 'b');
			drop(spec.cables, `${name}-b`);
		}
	}
}

const onePath = (kind: string) => (spec: DesignSpec) => {
	removeSecondPort(spec, /node|east/);
	applySetting(spec, {path: ['stack', kind, 'data', 'over'], value: 'a'});
};

const setOnDisk = (key: string, value: unknown) => (spec: DesignSpec) =>
	applySetting(spec, {path: ['stack', 'iscsi', 'data', key], value});

/** The flaw, the design, and its remedy. */
export const ARRAY_CASES: readonly (readonly [string, string, RegExp])[] = [
	[
		'both paths on one switch',
		flawed({wiring: 'one-switch'}),
		/^Move the iSCSI port .* to a new switch/,
	],
	[
		'one path',
		flawed({wiring: 'one-switch'}, onePath('iscsi')),
		/one more port in each node, east1 and east2/,
	],
	[
		'one FC fabric',
		flawed({wiring: 'one-switch', protocol: 'fc'}, onePath('fc')),
		/second path through a new switch/,
	],
	[
		'a network that is not used',
		flawed({}, setOnDisk('over', 'a')),
		/^Log each node in .* on b too/,
	],
	[
		'controllers on one fabric',
		flawed({}, spec => removeSecondPort(spec, /east/)),
		/^Give east1 and east2 a port on each of san-a and san-b/,
	],
	[
		'controllers on one switch of a bond',
		flawed({wiring: 'one-subnet'}, spec => removeSecondPort(spec, /east/)),
		/^Give east1 and east2 a second port, on san-b/,
	],
	[
		'a cable in the wrong switch',
		flawed({}, spec =>
			applySetting(spec, {path: ['cables', 'node2-b', 'ends', 1], value: 'san-a'}),
		),
		/^Move b of node2 from san-a to san-b/,
	],
	[
		'hosts zoned to one controller',
		flawed({}, setOnDisk('zoning', {node1: ['east1'], node2: ['east2.a']})),
		/^Zone node1 and node2 to every controller/,
	],
];

export const ONE_CONTROLLER = flawed({controllers: 1}, spec => {
	spec.requirements = {survive: {array: 'restart'}};
});

export const NO_WITNESS = flawed({mirror: 'without-witness', nodes: 2}, spec => {
	spec.requirements = {survive: {array: 'restart'}};
});
