/** Draws whole scenarios of version 2 from their JSON Schema: every kind of step, in any order. */
import {readFileSync} from 'node:fs';
import fc from 'fast-check';
import {RingproofError} from '../../../src/core/errors.ts';
import {parseScenario} from '../../../src/engines/scenario/load-scenario.ts';
import {planNamed} from '../../../src/engines/scenario/plan-tests.ts';
import type {Network} from '../../../src/model/network/network.types.ts';

export type Step = Readonly<Record<string, unknown>>;

type Form = {
	readonly title?: string;
	readonly type?: string;
	readonly enum?: readonly unknown[];
	readonly required?: readonly string[];
	readonly properties?: Readonly<Record<string, Form>>;
};

const SCHEMA = JSON.parse(readFileSync('scenarios/scenario.schema.json', 'utf8')) as {
	properties: {steps: {items: {anyOf: readonly Form[]}}};
};

/** The simulator runs no commands, so `run` is left to the live tests. */
export const STEP_FORMS = SCHEMA.properties.steps.items.anyOf.filter(({title}) => title !== 'run');

const oneOf = (...values: readonly unknown[]) => fc.constantFrom(...values);
const NODE = oneOf('node:n1', 'node:n2', 'node:n3');
const DURATION = oneOf('0s', '300ms', '3s', '5s', '20s', '70s', '6min');

const EXPECTATION = fc
	.tuple(
		oneOf(
			{quorate: 'members'},
			{quorate: 'members'},
			{quorate: 'others'},
			{quorate: 'others'},
			{quorate: 'none'},
			{reset: 'none'},
			{reset: 'n1'},
			{withoutQuorumMax: '0s'},
			{withoutQuorumMax: '15s'},
			{membershipsMax: 0},
			{membershipsMax: 3},
			{services: 'running'},
			{downtimeMax: '0s'},
			{splitBrain: 'none'},
			{roundTripMax: '2ms'},
			{links: 'connected'},
		),
		oneOf({}, {}, {}, {within: '500ms'}, {within: '15s'}, {within: '4min'}),
	)
	.map(parts => Object.assign({}, ...parts) as Step);

/** The values of the keys whose form does not say what fits the design. */
const VALUES: Readonly<Record<string, fc.Arbitrary<unknown>>> = {
	target: fc.oneof(
		NODE,
		NODE,
		oneOf(
			'all:switch',
			'any-one-switch',
			'any-one-cable',
			'all:node',
			['n1', 'n2..3'],
			[['n1', 'n3'], 'n2'],
		),
	),
	delay: oneOf('0.01ms', '9ms', '200ms'),
	extraDelay: oneOf('0.1ms', '9ms'),
	down: oneOf('2s', '10s'),
	up: oneOf('2s', '40s'),
	times: oneOf(1, 3),
	interface: oneOf('eth0'),
	mtu: oneOf(1400),
	port: oneOf(5405),
	daemon: oneOf('corosync', 'corosync', 'pve-ha-manager'),
	ramp: oneOf('impairment'),
	parameter: oneOf('loss'),
	values: oneOf(['1%', '100%'], ['0.1%', '1%']),
	heal: fc.nat(),
	wait: fc.oneof(DURATION, oneOf('settled', 'formed')),
	startCluster: NODE,
	stopCluster: NODE,
	reloadCorosync: NODE,
	restartCorosync: NODE,
	editConfig: oneOf({totem: {token: 5000}}),
	expect: EXPECTATION,
};

/** A jitter, an interval or a limit of minutes says nothing about the rules of time. `at` has no meaning without a file. */
const LEFT_OUT = new Set(['id', 'at', 'jitter', 'interval', 'limit']);

function valueOf(
	key: string,
	form: Form & {readonly const?: unknown},
): fc.Arbitrary<unknown> | undefined {
	const choices = form.enum ?? (form.const === undefined ? undefined : [form.const]);
	const byTitle = new Map([
		['duration', DURATION],
		['share', oneOf('1%', '10%', '100%')],
	]);
	const byType = form.type === 'boolean' ? fc.boolean() : byTitle.get(form.title ?? '');
	return LEFT_OUT.has(key) ? undefined : (VALUES[key] ?? (choices && oneOf(...choices)) ?? byType);
}

function stepOf({properties = {}, required = []}: Form): fc.Arbitrary<Step> {
	const entries = Object.entries(properties).flatMap(([key, form]) => {
		const value = valueOf(key, form);
		const weight = key === 'for' ? 1 : 4;
		const sometimes =
			value && fc.oneof({arbitrary: fc.constant(undefined), weight}, {arbitrary: value, weight: 1});
		return value === undefined
			? []
			: [[key, required.includes(key) ? value : (sometimes ?? value)] as const];
	});
	return fc
		.record(Object.fromEntries(entries))
		.map(step => JSON.parse(JSON.stringify(step)) as Step);
}

export const textOf = (steps: readonly Step[]): string =>
	JSON.stringify({schemaVersion: 2, failOnHarm: false, steps});

/** Whether the steps can run on this design. */
export function fits(network: Network, steps: readonly Step[]): boolean {
	try {
		const scenario = parseScenario(textOf(steps));
		return planNamed([scenario], {network, seed: 1}).every(({refusal}) => refusal === null);
	} catch (error) {
		if (error instanceof RingproofError) return false;
		throw error;
	}
}

/** These faults cost quorum, and are drawn more often. */
const SHARP = ['partition', 'node-kill', 'switch-down', 'cable-flap', 'node-restart', 'impairment'];

/** Each scenario begins with a fault or a ramp, and has an expectation somewhere after that. */
export function scenarios(network: Network): fc.Arbitrary<readonly Step[]> {
	const of = (isWanted: (form: Form) => boolean) =>
		fc
			.oneof(...STEP_FORMS.filter(isWanted).map(stepOf))
			.filter(step => 'heal' in step || fits(network, [step]));
	const titled = (...titles: readonly string[]) => of(({title = ''}) => titles.includes(title));
	const isFault = ({required = []}: Form): boolean => required.includes('fault');
	const fault = fc.oneof(of(isFault), titled(...SHARP), titled(...SHARP, 'ramp'));
	const expect = titled('expect');
	const any = fc.oneof(
		fault,
		expect,
		titled('heal'),
		titled('heal', 'wait'),
		of(form => !isFault(form)),
	);
	return fc
		.tuple(fault, fc.array(any, {maxLength: 3}), expect, fc.array(any, {maxLength: 2}))
		.map(parts => withIds(parts.flat()))
		.filter(steps => fits(network, steps));
}

/** Names each fault and ramp, and aims each `heal` at an earlier one. */
function withIds(steps: readonly Step[]): readonly Step[] {
	const ids: string[] = [];
	return steps.flatMap<Step>((step, index) => {
		if ('fault' in step) {
			ids.push(`f${index}`);
			return {...step, id: `f${index}`};
		}
		if ('ramp' in step) {
			return {...step, id: `r${index}`};
		}
		if ('heal' in step) {
			return ids.length === 0 ? [] : {...step, heal: ids[Number(step['heal']) % ids.length]};
		}
		return step;
	});
}
