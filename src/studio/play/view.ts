/** All that the page shows of one moment: the picture, and the what-if's lines and timeline. */
import {nodesOf} from '../../model/workload/participants.ts';
import {answerSoFar} from '../../app/what-if/so-far.ts';
import type {Network} from '../../model/network/network.types.ts';
import {readSoFar, type Until} from '../../outcome/history/so-far.ts';
import type {TimelineLane} from '../../outcome/lane.schema.ts';
import {isSplitBrain} from '../../outcome/severity.ts';
import {listWhatIfLines} from '../../report/what-if.ts';
import type {WhatIfLine} from '../../report/what-if.types.ts';
import {listEvents, type StoryEvent} from '../story/events.ts';
import {type Scene, sceneOf} from './scene.ts';

export type MomentView = {
	readonly scene: Scene;
	/** `isHarm`: what the line is about is disrupted at this moment, or misses its limit. */
	readonly lines: readonly (WhatIfLine & {readonly isHarm: boolean})[];
	readonly lanes: readonly TimelineLane[];
	readonly story: readonly StoryEvent[];
	/** Whether the cluster is still reacting to its faults. */
	readonly isUnderWay: boolean;
};

export function viewAt(network: Network, until: Until): MomentView {
	const soFar = readSoFar(network, until);
	const scene = sceneOf(network, soFar);
	const answer = answerSoFar(network, soFar);
	const {disruptions, roundTrips = []} = answer.outcome;
	const present = disruptions.filter(({toMs}) => (toMs ?? Infinity) >= soFar.within.toMs);
	const harms = {
		'Round trip':
			roundTrips.length === 0
				? nodesOf(network).length > 1
				: roundTrips.some(({slowPairs}) => slowPairs.length > 0),
		Quorum: present.some(({subject}) => subject === 'cluster'),
		'Split brain': present.some(isSplitBrain),
		Guests: present.some(({subject}) => subject === 'guest'),
		Why: false,
	};
	return {
		scene,
		lines: listWhatIfLines(network, answer).map(line => ({...line, isHarm: harms[line.label]})),
		lanes: answer.lanes ?? [],
		story: listEvents(network, soFar),
		isUnderWay: soFar.rest !== 'settled',
	};
}
