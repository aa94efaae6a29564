/** Sentences about several failures, held against each row that they cover. */
import type {Row} from '../../../../src/outcome/row.schema.ts';
import {type Law, readDurationMs, readSection, testMatches} from './law.ts';

const TIME = String.raw`((?:\d+\s(?:h|min|s)\b\s?)+)`;

const listRestarts = ({outcome}: Row) =>
	outcome.disruptions.filter(
		({subject, state, toMs}) => subject === 'guest' && state === 'down' && toMs !== null,
	);

const mostLostMs = (rows: readonly Row[]): number =>
	Math.max(0, ...rows.flatMap(listRestarts).map(({dataLostMs = 0}) => dataLostMs));

const readGuestsAnswer = (text: string): string =>
	/\*\*Do the guests stay available\?\*\* (.*)/.exec(text)?.[1] ?? '';

/** How many parts a name stands for, as far as it counts them. */
const countUnnamed = (words: string): number =>
	/\b(?:any|a node’s|the .* of)\b(?! of)/.test(words)
		? Infinity
		: [...words.matchAll(/of (?:the )?(\d+)/g)].reduce((sum, [, count]) => sum + Number(count), 0);

export const LAWS_OF_SUMMARIES: Readonly<Record<string, Law>> = {
	'the data that is lost if a node fails is that of a node’s row': ({text, result}) =>
		testMatches(
			readGuestsAnswer(text),
			new RegExp(
				`if their node( or site)? fails(?: with its links down)?, losing up to ${TIME}`,
				'g',
			),
			(site, amount) => {
				const rows = result.consequences.filter(
					({part, id}) => part === 'node' || (Boolean(site) && id.startsWith('site:')),
				);
				// The words round up to a whole minute.
				const excessMs = readDurationMs(amount) - mostLostMs(rows);
				return excessMs >= 0 && excessMs < 60_000;
			},
		),

	'no failure loses more data than the answer on restarts names': ({text, result}) =>
		testMatches(readGuestsAnswer(text), /^Guests restart (?!.*any amount).*losing up to.*/g, () => {
			const amounts = [...readGuestsAnswer(text).matchAll(new RegExp(`up to ${TIME}`, 'g'))];
			const mostMs = Math.max(...amounts.map(([, amount = '']) => readDurationMs(amount)));
			return mostLostMs(result.consequences) <= mostMs;
		}),

	'the only needed step helps in every failure of a part that blocks': ({text, result}) => {
		const [step, second] = result.nextSteps.filter(({need}) => need === 'needed');
		const isEnough = second === undefined && result.afterNeededSteps?.blocker === null;
		const cured = result.consequences.filter(
			({id, status}) =>
				status === 'violated' &&
				/^(?:server|switch|cable|site):/.test(id) &&
				step?.stillLost?.includes(id) !== true,
		);
		return testMatches(
			isEnough ? readSection(text, 'Needed') : '',
			/It helps if (.*) fails\./g,
			words => {
				// The cables of a part that is named go without saying.
				const larger = cured.filter(({id}) => !id.startsWith('cable:'));
				const unnamed = (larger.length > 0 ? larger : cured).filter(
					({id}) => !words.includes(id.split(':')[1] ?? ''),
				);
				return unnamed.length <= countUnnamed(words);
			},
		);
	},
};
