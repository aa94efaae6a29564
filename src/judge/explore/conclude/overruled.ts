/** Finds the single failures outside the table of `prove` that the forecast and the simulator judge differently. */
import {severityOf} from '../../impact/index.ts';
import {rowOfElement} from '../../impact/judging.ts';
import type {Exploration} from '../../scoring/exploration.schema.ts';
import {caseAnswer, guestsAnswer} from '../run/tasks.ts';
import type {Search} from './beyond.ts';

export function overruledOf({
	network,
	elements,
	answers,
	table,
}: Omit<Search, 'cuts'>): NonNullable<Exploration['overruled']> {
	const required = new Set(table.map(({id}) => id));
	return elements.flatMap(({id}, index) => {
		const simulated = (guestsAnswer(answers, [index]) ?? caseAnswer(answers, [index]))?.row;
		if (simulated === undefined || required.has(id)) {
			return [];
		}
		const forecast = rowOfElement(network, id, []);
		return forecast === undefined ||
			severityOf(forecast) === severityOf(simulated) ||
			(forecast.status !== 'violated' && simulated.status !== 'violated')
			? []
			: {element: id, forecast: forecast.consequence, outcome: simulated.consequence};
	});
}
