import {copyOf} from '../../../model/edit/spec.ts';
import {isDeviceLost} from '../_caused-losses.ts';
import type {RepairKind} from '../_change.ts';
import {listEntries} from '../_sections.ts';

/** Replaces an OpenVPN star with a tinc mesh, which has no central server, and forwards frames around a dead tunnel. */
export const mesh: RepairKind = ({spec}, {losses}) =>
	listEntries(spec.overlays).flatMap(([id, overlay]) =>
		// Only an OpenVPN star has `clients`. If the problem comes from failures, one of them has to take its server.
		!('clients' in overlay) ||
		overlay.clients.length < 2 ||
		(losses.length > 0 &&
			!losses.some(
				loss => loss.id === `overlay-server:${id}` || isDeviceLost(loss, overlay.server),
			))
			? []
			: [
					{
						id: `mesh:${id}`,
						title: `Replace OpenVPN with a mesh of tinc in switch mode, because all traffic of ${id} now goes through the OpenVPN server ${overlay.server}.`,
						costs: 'Another daemon on every server, with keys of its own.',
						weakens: 'With its default timers tinc routes around a dead line only after a minute.',
						change: draft => {
							const {subnet, addresses, device, underlay, title} = overlay;
							const kept = {title, subnet, addresses, device, underlay};
							const members = [overlay.server, ...overlay.clients];
							(draft.overlays ??= {})[id] = copyOf({kind: 'tinc', members, ...kept});
						},
					},
				],
	);
