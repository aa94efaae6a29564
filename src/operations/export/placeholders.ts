/** Keys are made on the servers. The files hold a placeholder for each, which `apply.sh install` fills from a file of that name. */
import type {DeviceId} from '../../core/ids.ts';
import type {Overlay} from '../../model/network/network.types.ts';
import type {TunnelIdentity} from '../../model/overlays/_overlay.types.ts';
import {overlayKindOf} from '../../model/overlays/index.ts';

/** Returns placeholders for a member's keys. Their names must match the files that `keys` in apply/files.ts creates. */
export function placeholderIdentity(overlay: Overlay, device: DeviceId): TunnelIdentity | null {
	const gap = (what: string): string => `<${what}-OF-${device}-FOR-${overlay.id}>`;
	const kind = overlayKindOf(overlay).identity;
	switch (kind) {
		case 'none':
			return null;
		case 'certificate':
			return {
				kind,
				certificatePem: `${gap('CERTIFICATE')}\n`,
				privateKeyPem: `${gap('KEY')}\n`,
				sha256Fingerprint: gap('FINGERPRINT'),
			};
		case 'rsa':
		case 'curve25519':
			return {kind, privateKey: gap('PRIVATE-KEY'), publicKey: gap('PUBLIC-KEY')};
	}
}
