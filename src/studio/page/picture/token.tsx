/**
 * The token, slowed down so that it can be seen: it passes from server to server over the cables that carry it, and waits
 * where nothing gets through.
 */
import {useEffect, useMemo, useRef} from 'preact/hooks';
import type {Point} from '../../../report/picture/picture.types.ts';
import {type TokenHop, tokenRounds} from '../../play/token-way.ts';
import {isPaused, scene, type DrawnDesign} from '../store.ts';
import {pointAlong} from '../../../report/picture/lines.ts';

const HOP_MS = 900;

export function Token({drawn}: {readonly drawn: DrawnDesign}) {
	const now = scene.value;
	const key = now === null ? '' : wayKey(now);
	const rounds = useMemo(
		() =>
			now === null
				? []
				: tokenRounds(drawn.network, now).map(hops => hops.map(hop => lineOf(drawn, hop))),
		[drawn, key],
	);
	return (
		<g aria-hidden="true">
			{rounds.map((hops, index) => (
				<TokenDot key={index} hops={hops} />
			))}
		</g>
	);
}

/** Returns a key for all that the token's path depends on. Computing the path anew for every event would make the animation stutter. */
function wayKey({moment: {nodes, cables, devices}}: NonNullable<typeof scene.value>): string {
	const groups = nodes.map(({state, members}) => `${state} ${members.join(' ')}`);
	return [...groups, cables.join(), devices.join()].join('|');
}

function TokenDot({hops}: {readonly hops: readonly (readonly Point[] | null)[]}) {
	const dot = useRef<SVGCircleElement>(null);
	const progress = useRef(0);
	const paused = isPaused.value;
	useEffect(() => {
		if (paused || matchMedia('(prefers-reduced-motion: reduce)').matches) {
			return undefined;
		}
		let lastMs: number | null = null;
		let frame = requestAnimationFrame(function step(atMs) {
			const hop = Math.floor(progress.current) % hops.length;
			const line = hops[hop];
			if (line !== null && line !== undefined) {
				progress.current += Math.min(50, atMs - (lastMs ?? atMs)) / HOP_MS;
				const {x, y} = pointAlong(line, progress.current % 1);
				dot.current?.setAttribute('cx', String(x));
				dot.current?.setAttribute('cy', String(y));
			}
			dot.current?.classList.toggle('lost', line === null);
			lastMs = atMs;
			frame = requestAnimationFrame(step);
		});
		return () => cancelAnimationFrame(frame);
	}, [hops, paused]);
	return <circle ref={dot} class="token" r={5} cx={-20} cy={-20} />;
}

/** The cables of a hop as one line; each may be drawn from either end. */
function lineOf({plan}: DrawnDesign, {from, cables}: TokenHop): readonly Point[] | null {
	const start = plan.devices.get(from);
	if (cables === null || start === undefined) {
		return null;
	}
	const begin = {x: start.x + start.width / 2, y: start.y + start.height / 2};
	return cables.reduce<readonly Point[]>((line, {cable}) => {
		const points = plan.cables.get(cable)?.points ?? [];
		return [...line, ...startingNear(line.at(-1) ?? begin, points)];
	}, []);
}

function startingNear(end: Point, points: readonly Point[]): readonly Point[] {
	const distanceOf = ({x, y}: Point): number => Math.hypot(x - end.x, y - end.y);
	const [first = end] = points;
	return distanceOf(first) <= distanceOf(points.at(-1) ?? end) ? points : points.toReversed();
}
