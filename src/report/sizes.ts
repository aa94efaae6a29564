/** Formats a size such as `3.84 TB` or `64 GiB`, in the largest unit in which two decimals are exact. Whole MiB get binary units, unless also whole MB. */
export function formatStorageSize(bytes: number): string {
	const isBinary = bytes % 2 ** 20 === 0 && bytes % 1e6 !== 0;
	const base = isBinary ? 1024 : 1000;
	const power =
		[4, 3].find(exponent => bytes >= base ** exponent && (100 * bytes) % base ** exponent === 0) ??
		2;
	return `${Number((bytes / base ** power).toFixed(2))} ${'MGT'.charAt(power - 2)}${isBinary ? 'i' : ''}B`;
}
