/** `ceph osd tree` and `ceph osd df tree`: each host with its OSDs below it. */
import type {Format} from '../facts.types.ts';
import {blocksOf, factsIn, hasLines, sentencesFor, sourceLinesOf} from './_lines.ts';

export const cephOsds: Format = {
	name: 'ceph osd tree',
	command: /^ceph osd (df )?tree\b/,
	starts: /^ID\s+CLASS\s+WEIGHT/,
	isLike: hasLines(/^\s*-?\d+\s.*\bhost \S+/),
	keys: null,
	read: excerpt => {
		const osds = blocksOf(sourceLinesOf(excerpt), /\bhost (\S+)/).flatMap(
			({groups: [host = ''], body}) =>
				factsIn(body, /^(.*?\b(osd\.\d+)\b.*)/, (row, id) => ({id, host, row})),
		);
		return {
			dropped: sentencesFor(
				excerpt,
				/^-\d+\s.*\s(datacenter|room|rack|zone|chassis) \S+/,
				type =>
					`Ceph groups its hosts by ${type}; the design places copies by host. If a CRUSH rule uses that, set \`site\` and \`failure_domain\`.`,
			),
			defects: sentencesFor(
				excerpt,
				/^(?=.*\sdown\s).*\b(osd\.\d+)/,
				osd => `${osd} is down. The design counts it.`,
			),
			osds,
			state: osds.flatMap(({row, ...osd}) =>
				stateOf(row).map(state => ({kind: 'osd', ...osd, ...state}) as const),
			),
		};
	},
};

/** `ceph osd tree` has status and reweight behind the name; `ceph osd df tree` has the reweight behind the weight, and the status last. */
function stateOf(row: string): readonly {readonly isUp: boolean; readonly isIn: boolean}[] {
	const {status, reweight} =
		(
			/\bosd\.\d+\s+(?<status>[A-Za-z]+)\s+(?<reweight>[\d.]+)/.exec(row) ??
			/^\s*\d+\s+(?:[a-z]\S*\s+)?[\d.]+\s+(?<reweight>[\d.]+)\s.*\s(?<status>[a-z]+)\s+osd\./.exec(
				row,
			)
		)?.groups ?? {};
	return status === undefined ? [] : [{isUp: status === 'up', isIn: Number(reweight) > 0}];
}
