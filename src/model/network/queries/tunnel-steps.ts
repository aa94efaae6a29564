/** The tunnels that begin at a member of an overlay, and whether their packets get through. */
import type {DeviceId} from '../../../core/ids.ts';
import {memoize} from '../../../core/memoize.ts';
import {overlayMemberOf} from '../../overlays/_common.ts';
import type {Network, Overlay, PortRef} from '../network.types.ts';
import {underlayQuestion} from './nat.ts';
import type {Path, PathQuestion, PathStep} from './path.types.ts';
import {tunnelName} from './removal.ts';
import type {View} from './view.types.ts';

/** A tunnel as one of its ends sees it. */
type OutgoingTunnel = {
	readonly overlay: Overlay;
	readonly name: string;
	readonly from: DeviceId;
	readonly to: PortRef;
};

/** Returns a member's tunnels in the overlay's order. */
export function tunnelsFrom(overlay: Overlay, member: DeviceId): readonly OutgoingTunnel[] {
	return tunnelsByMember(overlay).get(member) ?? [];
}

const tunnelsByMember = memoize((overlay: Overlay) => {
	const byMember = new Map(overlay.members.map(({device}) => [device, [] as OutgoingTunnel[]]));
	for (const tunnel of overlay.tunnels) {
		const name = tunnelName(overlay.id, tunnel);
		const add = (from: DeviceId, device: DeviceId): void => {
			const to = {device, port: overlayMemberOf(overlay, device).port};
			byMember.get(from)?.push({overlay, name, from, to});
		};
		add(tunnel.a, tunnel.b);
		add(tunnel.b, tunnel.a);
	}
	return byMember;
});

/** A tunnel lives while its packets get through both ways; `null`: it is dead. */
export function stepThrough(view: View, tunnel: OutgoingTunnel): PathStep | null {
	const {overlay, name, from} = tunnel;
	const to = tunnel.to.device;
	const {removal, reusable} = view;
	const {overlays, tunnels, devices} = removal;
	if (overlays.has(overlay.id) || tunnels.has(name) || devices.has(from) || devices.has(to)) {
		return null;
	}
	const isUntouched = reusable !== null && !reusable.except.has(from) && !reusable.except.has(to);
	return (
		(isUntouched ? stepsOnCables(reusable.healthy)(tunnel) : null) ??
		findStep(view, tunnel)?.step ??
		null
	);
}

/** The steps through the living tunnels that lie in no other tunnel. Most failures leave nearly all of them alone. */
const stepsOnCables = memoize((healthy: View) =>
	memoize((tunnel: OutgoingTunnel): PathStep | null => {
		const found = findStep(healthy, tunnel);
		const isOnCables = ({steps}: Path): boolean => steps.every(({kind}) => kind === 'cable');
		return found?.paths.every(isOnCables) === true ? found.step : null;
	}),
);

function findStep(
	view: View,
	tunnel: OutgoingTunnel,
): {readonly step: PathStep; readonly paths: readonly Path[]} | null {
	const {
		overlay: {id},
		from,
		to,
	} = tunnel;
	const questions = questionsOf(view.network)(tunnel);
	const path = view.underlayPath(id, questions.there);
	const back = path && view.underlayPath(id, questions.back);
	return path === null || back === null
		? null
		: {step: {kind: 'tunnel', overlay: id, from, to: to.device, path}, paths: [path, back]};
}

const questionsOf = memoize((network: Network) =>
	memoize(({overlay, from, to}: OutgoingTunnel): Record<'there' | 'back', PathQuestion> => ({
		there: underlayQuestion(network, overlay, {from, to: to.device}),
		back: underlayQuestion(network, overlay, {from: to.device, to: from}),
	})),
);
