/** The size limits of input files, which keep a command from exhausting the machine. */

const MIB = 2 ** 20;

/** The limit for each kind of file, in bytes. */
export const FILE_LIMITS = {
	/** A design or a scenario. `YAML_LIMITS` restricts these further. */
	document: 4 * MIB,
	/** A result, or a list of them, as a baseline. */
	result: 64 * MIB,
	/** All histories of a saved run together. An hour of faults takes a few megabytes. */
	histories: 128 * MIB,
	exploration: 256 * MIB,
	/** A part of a split search: a million random schedules fill less than half of it. */
	searchPart: 256 * MIB,
	/** A report of `pvereport`: those of hosts with hundreds of guests have some megabytes. */
	imported: 32 * MIB,
	importedTogether: 128 * MIB,
} as const;
