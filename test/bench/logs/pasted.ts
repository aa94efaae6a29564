/** Logs as people paste them: shortened, wrapped or prefixed. */
import type {Prng} from '../../../src/core/prng.ts';
import type {Explanation} from '../../../src/operations/explain/explanation.types.ts';
import {noLossText} from '../../../src/report/explanation/words.ts';

type Paste = (prng: Prng) => (line: string) => string;

const PREFIXES = [
	'> ',
	'pve1: ',
	'[pod/node-5f7c/main] ',
	'/var/log/syslog.1:',
	'debug   -12> ',
	'(1) ',
];

export const PASTES: Readonly<Record<string, Paste>> = {
	'cut by a pager': prng => {
		const width = 70 + prng.below(50);
		return line => (line.length > width ? `${line.slice(0, width - 1)}>` : line);
	},
	'cut by a narrow window': prng => {
		const width = 70 + prng.below(50);
		return line => line.slice(0, width);
	},
	'shortened here and there': prng => line =>
		prng.below(4) === 0 ? line.replace(new RegExp(`( \\S+){1,${1 + prng.below(4)}}$`), ' …') : line,
	'wrapped at blanks': prng => {
		const pattern = new RegExp(`(.{1,${60 + prng.below(40)}})(?: |$)`, 'g');
		return line => line.replace(pattern, '$1\n').trimEnd();
	},
	'wrapped within words': prng => {
		const pattern = new RegExp(`.{${60 + prng.below(40)}}`, 'g');
		return line => line.replace(pattern, '$&\n');
	},
	prefixed: prng => {
		const prefix = PREFIXES[prng.below(PREFIXES.length)] ?? '';
		return line => prefix + line;
	},
};

/** A cause at its nodes, `cannot tell`, or what is reported where nothing seems to have gone wrong. */
export function gistOf(explanation: Explanation): string {
	const isOpen = /^Cannot tell|cannot show/.test(noLossText(explanation));
	const story = explanation.outage ?? explanation.unrest;
	if (explanation.outage === null && explanation.planned.length > 0 && !isOpen) {
		return 'planned';
	}
	if (story === null) {
		return isOpen ? 'cannot tell' : 'all clear';
	}
	const {cause = null, nodes = []} = story.first ?? {};
	return cause === null ? 'cannot tell' : `${cause} ${nodes.join()}`;
}
