/**
 * What the name of a NIC tells of the card that it is on, by systemd's predictable names (systemd.net-naming-scheme(7)). It is a guess: anybody
 * can rename a port, and a card with two chips behind a PCIe bridge has the names of two cards.
 */

/**
 * Captures the PCI device in `ens1f0`, `enp65s0f1np1` or `enP2p1s0d1`: the type, domain, bus and slot. What follows is the function, the port's
 * name or number, and a virtual function. A name that goes on with a USB port, such as `enp0s20f0u2`, has only its USB controller in front.
 */
const PCI_NAME =
	/^((?:en|ib)(?:P\d+)?(?:p\d+)?s\d+)(?:f\d+)?(?:n(?:p?\d+)(?:s\d+)?|d\d+)?(?:v\d+)?$/;

/** The firmware numbers the ports on the board, such as `eno1` and `eno2np1`, whichever chip they are on. */
const ONBOARD_NAME = /^(?:en|ib)[od]\d/;

/** Returns the card, such as `ens1` for `ens1f0`, or `null` if the name does not tell it. */
export const cardInName = (nic: string): string | null => PCI_NAME.exec(nic)?.[1] ?? null;

/** Whether the names tell that these NICs are on one card, or on several. A port on the board is on none of the cards that other names tell. */
export function countCardsByName(nics: readonly string[]): 'one' | 'several' | 'unknown' {
	const places = nics.map(nic => cardInName(nic) ?? (ONBOARD_NAME.test(nic) ? 'board' : null));
	if (new Set(places.filter(place => place !== null)).size > 1) {
		return 'several';
	}
	return nics.every(nic => cardInName(nic) !== null) ? 'one' : 'unknown';
}
