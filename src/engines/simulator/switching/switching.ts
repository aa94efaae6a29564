/** Layer 2 as a whole: NICs of bonds, then the bridges that stand on them, then who finds whom over them. */
import type {World} from '../world.ts';
import {createBfd, noticeBfdPower} from './bfd.ts';
import {areBondsSettled, createBonding, noticeNics} from './bonds.ts';
import {areBridgesSettled, createBridges, noticeBridgeLinks} from './bridges.ts';
import {areNeighboursSettled, noticeNeighbours} from './neighbours.ts';
import {recordPorts} from './record-ports.ts';
import {noticeStorm} from './storm.ts';
import type {Switching} from './switching.types.ts';

export function createSwitching(world: World): Switching {
	const bridges = createBridges(world);
	const changed = (): void => {
		noticeBridgeLinks(world);
		noticeStorm(world);
		recordPorts(world);
	};
	const bfd = createBfd(world, changed);
	return {
		bridges,
		ports: bridges.flatMap(node =>
			node.ends.flatMap((members, number) => members.map(() => ({node, number}))),
		),
		// LACP and a bond's delays change its link some time after the cables did.
		bonds: createBonding(world, () => {
			changed();
			callLinkWatchers(world);
		}),
		bfd,
		bfdPorts: new Map(bfd.flatMap(({nodes}) => nodes.map(node => [node.end.key, node]))),
		neighbours: {turns: new Map(), routes: new Map()},
		storm: '',
		recordedPorts: null,
	};
}

/** Updates bonds, BFD, bridges and routing daemons, and then calls the `linkWatchers`. Call it after cables or power have changed. */
export function noticeLinks(world: World): void {
	noticeNics(world);
	noticeBfdPower(world);
	noticeBridgeLinks(world);
	noticeStorm(world);
	recordPorts(world);
	noticeNeighbours(world);
	callLinkWatchers(world);
}

function callLinkWatchers(world: World): void {
	for (const look of world.linkWatchers) {
		look();
	}
}

/** Whether all bonds, spanning trees and routing daemons have converged. */
export function isSwitchingSettled(world: World): boolean {
	return areBondsSettled(world) && areBridgesSettled(world) && areNeighboursSettled(world);
}
