/** Renames the nodes in everything that was read from the logs. */
import type {Nodelist} from './nodelist.ts';
import type {MergedLog, Observation} from './observation.types.ts';
import type {Quote} from '../explanation.types.ts';
import type {LogEvent} from '../../../engines/logs/words/sign.types.ts';

export type Renaming = {
	readonly nameOf: (name: string) => string;
	/** Rewrites free text from the logs, such as the detail that was read from `line`. By default it stays as it is. */
	readonly textOf?: (text: string, line?: string) => string;
	readonly quoteOf?: (quote: Quote) => Quote;
};

export type NamedLog = {readonly merged: MergedLog; readonly nodelist: Nodelist};

export function renameLoggedNodes(
	{merged, nodelist}: NamedLog,
	{nameOf, textOf = text => text, quoteOf = quote => quote}: Renaming,
): NamedLog {
	const rename = (observation: Observation): Observation => ({
		...withTexts(observation, text => textOf(text, observation.quote.text), nameOf),
		node: nameOf(observation.node),
		quote: quoteOf(observation.quote),
	});
	return {
		nodelist: {
			...nodelist,
			members: nodelist.members.map(member => ({...member, name: nameOf(member.name)})),
		},
		merged: {
			...merged,
			nodeids: new Map([...merged.nodeids].map(([name, id]) => [nameOf(name), id])),
			peerNames: new Map([...merged.peerNames].map(([id, name]) => [id, nameOf(name)])),
			localhosts: merged.localhosts.map(nameOf),
			programs: merged.programs.map(program => ({
				...program,
				name: textOf(program.name),
				firstError: program.firstError === null ? null : quoteOf(program.firstError),
				unknownLines: program.unknownLines.map(quoteOf),
			})),
			unplacedFiles: merged.unplacedFiles.map(file => textOf(file)),
			bootSpans: merged.bootSpans.map(bootSpan => ({
				...bootSpan,
				node: nameOf(bootSpan.node),
				last: quoteOf(bootSpan.last),
			})),
			observations: merged.observations.map(rename),
			unplaced: merged.unplaced.map(rename),
		},
	};
}

/** Rewrites an event's free texts, and the names of its nodes. */
export function withTexts<Event extends LogEvent>(
	event: Event,
	textOf: (text: string) => string,
	nameOf: (name: string) => string,
): Event {
	const {what, detail, names} = event;
	return {
		...event,
		...(detail !== undefined && {detail: textOf(detail)}),
		...(what !== undefined && {what: textOf(what)}),
		...(names !== undefined && {names: names.map(nameOf)}),
	};
}
