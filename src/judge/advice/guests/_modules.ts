/** The sizes that equal memory modules add up to. */
const GIB = 2 ** 30;

/** The share of its modules that a running node may not report, and that an imported design therefore lacks. It is a guess. */
const UNREPORTED_RATIO = 0.05;

/** Rounds up to 2, 3, 4, 6, 8, 12, 16, 24, 32, 48 … GiB, which 2, 4, 6, 8, 12 or 16 equal modules make. */
export function orderableGiB(needGiB: number): number {
	const power = 2 ** Math.max(1, Math.floor(Math.log2(Math.max(1, needGiB))));
	return [power, 1.5 * power].find(size => size >= needGiB) ?? 2 * power;
}

/** What a node's modules have: 128 GiB where it reports 125. */
export function installedGiB(bytes: number): number {
	const sizeGiB = orderableGiB(bytes / GIB);
	return bytes >= (1 - UNREPORTED_RATIO) * sizeGiB * GIB ? sizeGiB : bytes / GIB;
}
