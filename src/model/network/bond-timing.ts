/** How soon a bond gives up a dead cable (Linux, Documentation/networking/bonding.rst). */
import type {BondPort} from './layer2.types.ts';

/** What Proxmox VE sets, and the export too. The engines treat it as no delay. */
export const USUAL_MIIMON_MS = 100;

/** Returns how long a bond keeps using a NIC without carrier, which may be `Infinity`. Linux's balancing modes skip it even without link monitoring. */
export function carrierDelayMs(bond: BondPort): number {
	const {mode, miimonMs = USUAL_MIIMON_MS, downdelayMs = 0} = bond;
	if ((mode !== 'active-backup' && bond.isOvs !== true) || bond.hasArpMonitor === true) {
		return 0;
	}
	return miimonMs === 0 ? Infinity : downdelayMs + (miimonMs > USUAL_MIIMON_MS ? miimonMs : 0);
}

/** Each end times out by its own setting (pve-docs, pvecm, Corosync Over Bonds), so the slower one decides. */
export function slowerLacpRate({lacpRate, switchLacpRate}: BondPort): BondPort['lacpRate'] {
	return lacpRate === 'fast' ? (switchLacpRate ?? lacpRate) : lacpRate;
}
