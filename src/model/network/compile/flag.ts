/** Reads one of corosync's flags as a boolean. Returns `undefined` if the design does not set it. */
export function isOn(flag: boolean | number | string | undefined): boolean | undefined {
	return flag === undefined
		? undefined
		: flag === true || flag === 1 || flag === 'yes' || flag === 'on';
}
