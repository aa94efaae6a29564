/** The addresses that Ringproof makes up, and the assumptions by which a design says so. */

/** RFC 2544 keeps these for benchmarks, so no hoster gives them out. */
export const PLACEHOLDER_RANGE = '198.18.0.0/15';

/** RFC 5737's networks for documentation, and how an assumption about them ends. */
export const EXAMPLES = {
	nets: ['192.0.2', '198.51.100', '203.0.113'],
	mark: 'Those here are placeholders.',
};

export const DRAFT_LAN = '10.0.0.0/24';

export const LAN_QUESTION = `Which network do management and guests use? ${DRAFT_LAN} with the gateway 10.0.0.1 is assumed.`;

const range = (first: number, last: number): readonly number[] =>
	Array.from({length: last - first + 1}, (_, index) => first + index);

/** The first three bytes of each private /24 (RFC 1918) that an edit may take. Those in 172.30 are for designs that use all of 10.0.0.0/8. */
export const FRESH_SUBNETS = [
	...range(99, 254).map(second => `10.${second}.0`),
	...range(99, 254).map(third => `172.30.${third}`),
];

/** The address of a server that a repair rents. No hoster gives out a private one on its public network. */
export const routedPlaceholder = (subnet: string): string => `${subnet}.11`;
