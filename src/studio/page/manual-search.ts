/** The script of the manual's search page. It lists the sections that match the words in the page's address. */
import MiniSearch from 'minisearch';

type ManualSection = {
	/** The section's address, relative to the search page. */
	readonly id: string;
	readonly page: string;
	readonly heading: string;
	readonly text: string;
};

/** The site's build puts every section of the manual here. */
declare const MANUAL_SECTIONS: readonly ManualSection[];

const RESULTS_MAX = 20;
const EXCERPT_CHARACTERS = {before: 60, all: 200};

function search(query: string): readonly HTMLElement[] {
	const index = new MiniSearch<ManualSection>({fields: ['page', 'heading', 'text']});
	index.addAll(MANUAL_SECTIONS);
	return index
		.search(query, {boost: {heading: 3, page: 2}, prefix: true, fuzzy: 0.2, combineWith: 'AND'})
		.slice(0, RESULTS_MAX)
		.flatMap(({id, terms}) => {
			const section = MANUAL_SECTIONS.find(candidate => candidate.id === id);
			return section === undefined ? [] : resultItem(section, terms);
		});
}

function resultItem(
	{id, page, heading, text}: ManualSection,
	terms: readonly string[],
): HTMLElement {
	const link = document.createElement('a');
	link.href = id;
	link.textContent = heading === page ? page : `${page} › ${heading}`;
	const excerpt = document.createElement('p');
	excerpt.textContent = excerptOf(text, terms);
	const listItem = document.createElement('li');
	listItem.append(link, excerpt);
	return listItem;
}

/** Returns whole words around the first match. */
function excerptOf(text: string, terms: readonly string[]): string {
	const lowerCase = text.toLowerCase();
	const match = terms.map(term => lowerCase.indexOf(term)).find(place => place !== -1) ?? 0;
	const from =
		match <= EXCERPT_CHARACTERS.before
			? 0
			: text.indexOf(' ', match - EXCERPT_CHARACTERS.before) + 1;
	const to = text.indexOf(' ', from + EXCERPT_CHARACTERS.all);
	return `${from === 0 ? '' : '… '}${to === -1 ? text.slice(from) : `${text.slice(from, to)} …`}`;
}

const query = new URLSearchParams(location.search).get('q') ?? '';
const results = search(query);
document.querySelector('input[name=q]')?.setAttribute('value', query);
document.querySelector('#results')?.append(...results);
if (results.length === 0 && query !== '') {
	document
		.querySelector('#nothing')
		?.append(`No section has “${query}”. Try fewer or other words.`);
}
