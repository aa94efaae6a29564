/** What an import asks at the terminal: what the cluster is for, which NICs go to which switch, and whether its assumptions hold. */
import {listed} from '../../core/text.ts';
import {loadNetwork} from '../../app/design/load-network.ts';
import {EXIT, isFailure} from '../../core/errors.ts';
import type {DesignSpec} from '../../model/design/design.types.ts';
import type {PurposeName} from '../../model/design/presets/purposes.ts';
import type {Imported} from '../../operations/import/import.ts';
import {visibleText} from '../../report/markup.ts';
import type {AskUser} from '../text/ask.ts';

const PURPOSE_QUESTION = `What is this cluster for?
  1      a home or a lab: a network or power failure may stop everything
  2      a company: it has to survive the loss of a switch
  Enter  I do not know: judge it as a company`;

/** Asks what the cluster is for, since the files show only whether it has HA and several sites. Returns `undefined` without an answer. */
export async function askAboutPurpose(
	text: string,
	ask: AskUser,
): Promise<PurposeName | undefined> {
	const {purpose} = loadNetwork(text, 'the design').requirements.survival;
	const answers = new Map<string, PurposeName | undefined>([
		['1', purpose.endsWith('-ha') ? 'home-ha' : 'home'],
		['2', purpose],
		['', undefined],
	]);
	let reply = await ask(PURPOSE_QUESTION);
	while (!answers.has(reply)) {
		reply = await ask('Give 1 or 2, or press Enter.');
	}
	return answers.get(reply);
}

/** Asks about the switches until `importWith` accepts the answer. Returns `undefined` if none is given. */
export async function askAboutSwitches(
	imported: Imported,
	importWith: (switches: string) => Imported,
	ask: AskUser,
): Promise<string | undefined> {
	let reply = await ask(questionText(imported));
	while (reply !== '') {
		try {
			importWith(reply);
			return reply;
		} catch (error) {
			if (!isFailure(error, EXIT.usage)) throw error;
			const lines = error.problems.map(({message, remedy = ''}) =>
				visibleText(`${message} ${remedy}`),
			);
			reply = await ask(lines.join('\n'));
		}
	}
	return undefined;
}

function questionText({openNetworks}: Imported): string {
	const [first = 'eno1', second = 'eno2'] = openNetworks.flatMap(({nics}) => nics);
	const answers = [
		['1', 'one switch'],
		['2', 'two, with each bond and the corosync links split between them'],
		[`${first}/${second}`, 'the NICs of each switch, with commas between them'],
		['stack:2', 'stacked switches; otherwise an LACP bond across two means MLAG'],
		['Enter', 'I do not know'],
	];
	const width = Math.max(...answers.map(([answer = '']) => answer.length));
	return [
		'The files show these NICs, but not their switches:',
		...openNetworks.map(
			({nics, subnets}) =>
				`  ${listed(nics, 8)}: ${subnets.length === 0 ? 'guests' : listed(subnets)}`,
		),
		'Which NICs go to which switch?',
		...answers.map(([answer = '', meaning = '']) => `  ${answer.padEnd(width)}  ${meaning}`),
	]
		.map(visibleText)
		.join('\n');
}

type Entry = NonNullable<DesignSpec['unconfirmed']>[number];

export type EntryAnswer =
	| {readonly kind: 'confirmed' | 'open' | 'stop'}
	| {readonly kind: 'file'; readonly path: string};

/** What `ok` means for each kind of question. The reply is never `y` or `n`, because some assumptions hold when the answer is no. */
const MEANINGS_OF_OK: Readonly<Record<Entry['kind'], string>> = {
	guessed: 'the assumption is right',
	dropped: 'judge the cluster without it',
	conflict: 'judge the cluster as the design has it',
};

export async function askAboutEntry(
	{kind, text, from}: Entry,
	laterCount: number,
	ask: AskUser,
): Promise<EntryAnswer> {
	const lines = [
		'',
		`${text}${from === undefined ? '' : ` (${from})`}`,
		`  ok     ${MEANINGS_OF_OK[kind]}`,
		'  FILE   read this file or folder too',
		'  Enter  leave it open, and the verdict with it',
		...(laterCount > 0 ? [`  q      leave this and ${laterCount} more open`] : []),
	];
	let reply = await ask(lines.map(visibleText).join('\n'));
	while (/^(y|yes|n|no)$/i.test(reply)) {
		reply = await ask(
			`Type ok for “${MEANINGS_OF_OK[kind]}”. Otherwise name a file, or press Enter.`,
		);
	}
	if (/^ok$/i.test(reply)) return {kind: 'confirmed'};
	if (/^q$/i.test(reply)) return {kind: 'stop'};
	return reply === '' ? {kind: 'open'} : {kind: 'file', path: reply};
}
