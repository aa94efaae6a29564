/** Defines a fault: a named way to break a network, the effects that do it, and what is true then. The engine ends effects by their id. */
import * as z from 'zod';

import {EXIT, invalidInput, RingproofError} from '../../core/errors.ts';
import type {Effect} from '../interface/effect.types.ts';
import type {Postcondition} from '../interface/postcondition.types.ts';
import type {Network} from '../../model/network/network.types.ts';
import {timeMs} from '../../model/network/times.ts';
import type {Target, TargetKind} from './_target.types.ts';
import type {BlindSpotId} from './_unseen.ts';

export type Fault = {
	/** The fault's name in a scenario, in kebab-case. Its source file has the same name. */
	readonly kind: string;
	/** The start of the fault's title, which the targets follow: `Power loss of`. */
	readonly title: string;
	/** Set if the targets are sides. It replaces `title` if there are several. */
	readonly titleOfSides?: string;
	/** Set if a step may leave the target out. It is the whole title then. */
	readonly titleWithoutTarget?: string;
	/** It replaces `title` where Pacemaker has another word. */
	readonly titleWithPacemaker?: string;
	readonly description: string;
	/** The kinds of target that the fault accepts. Any other is an error in the scenario. */
	readonly accepts: readonly TargetKind[];
	/** The schema of the parameters. They are parsed before `start` gets them. */
	readonly params: z.ZodObject;
	/** Throws a `fault-not-realisable` problem where this network cannot be broken in this way. */
	readonly start: (request: FaultRequest<Params>) => readonly Effect[];
	/** States what must be true while the fault is in force. A run in which it is not has no answer. */
	readonly ensures: (request: FaultRequest<Params>) => readonly Postcondition[];
	/** Returns the time after which the fault ends by itself, or `null` if it lasts until it is repaired. */
	readonly healsAfterMs: (params: Params, network: Network) => number | null;
	/** The same as far as the parameters alone say it. */
	readonly statedMs: (params: Params) => number | undefined;
	/** A fault with a rhythm comes and goes until it ends. */
	readonly rhythm: (params: Params) => Rhythm | undefined;
	/** The parameters that tell two such faults apart. They follow the targets in the title. */
	readonly details: (params: Params) => readonly string[];
	/** The time of the design for which a restart lasts without `downFor`. */
	readonly bootTime?: 'reset-time' | 'switch-boot';
	/** What an engine cannot see of this fault. `listUnseen` says which of it matters in a design. */
	readonly unseen?: readonly BlindSpotId[];
};

/** How long the effects are in force each time, and how long they pause. */
export type Rhythm = {readonly onMs: number; readonly offMs: number};

/** The parsed parameters of any kind of fault. */
export type Params = Readonly<Record<string, unknown>>;

export type FaultRequest<P> = {
	readonly network: Network;
	/** Each is of a kind that the fault accepts. Only a fault with `titleWithoutTarget` may get none. */
	readonly targets: readonly Target[];
	readonly params: P;
	/** Whether a user wrote the step, so that it is no part of a proof or a search. */
	readonly isOwnTest?: boolean | undefined;
	/** Whether the user asked for the scenario, which may be a shipped one. */
	readonly isNamed?: boolean;
	/** Whether the step is taken to the letter: sides are cut in their written order, and a `delay` may be below the cable's own. */
	readonly isLiteral?: true | undefined;
	/** Whether a target differs from run to run, as with `each:node`. */
	readonly hasVaryingTarget?: boolean;
	/** Identifies the ramp of which this is one value. */
	readonly ramp?: string | undefined;
};

type Definition<S extends z.ZodObject> = Omit<
	Fault,
	'params' | 'start' | 'ensures' | 'healsAfterMs' | 'statedMs' | 'rhythm' | 'details' | 'targets'
> & {
	readonly params?: S;
	readonly unseen: readonly BlindSpotId[];
	readonly start: (request: FaultRequest<z.output<S>>) => readonly Effect[];
	readonly ensures: (request: FaultRequest<z.output<S>>) => readonly Postcondition[];
	readonly statedMs?: (params: z.output<S>) => number | undefined;
	readonly rhythm?: (params: z.output<S>) => Rhythm;
	readonly details?: (params: z.output<S>) => readonly string[];
};

/** Ties a fault's parameters to the schema that parsed them, and forgets their type for the registry. */
export function defineFault<S extends z.ZodObject>(definition: Definition<S>): Fault {
	const fault = {...DEFAULTS, ...definition} as unknown as Omit<Fault, 'healsAfterMs'>;
	const {bootTime, statedMs} = fault;
	return {
		...fault,
		healsAfterMs: (params, network) =>
			statedMs(params) ?? (bootTime === undefined ? null : timeMs(network, bootTime)),
	};
}

const DEFAULTS = {
	params: z.strictObject({}),
	statedMs: () => undefined,
	rhythm: () => undefined,
	details: () => [],
};

/** Returns the error for a fault that cannot happen on this network. */
export function notRealisable(message: string, remedy?: string): RingproofError {
	return invalidInput([
		{code: 'fault-not-realisable', message, ...(remedy !== undefined && {remedy})},
	]);
}

/** The error for a step that its author has to correct. A user's test is refused for it, and not skipped as one that fits other designs. */
export class Mistake extends RingproofError {
	constructor(message: string, remedy: string) {
		super(EXIT.invalidInput, notRealisable(message, remedy).problems);
	}
}

/** The error for a fault that can happen on this network, but that the design says too little about. */
export class NotModelled extends RingproofError {
	constructor(message: string) {
		super(EXIT.invalidInput, notRealisable(message).problems);
	}
}
