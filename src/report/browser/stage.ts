/**
 * Draws one moment of a replay. Numbers and words from the data become class names and text, never markup, so that no name
 * of a design can become an element; the policy's `require-trusted-types-for` holds it to that.
 */
import type {ReplayData, ScenarioData} from '../replay-data.ts';
import {find} from './find.ts';

type Look = ReplayData['looks'][number];

export function drawMoment(section: HTMLElement, looks: ReadonlyMap<number, Look>): void {
	const lookOf = (part: string | undefined): Look => looks.get(Number(part)) ?? ['', '', ''];
	for (const part of section.querySelectorAll<SVGElement>('[data-part]')) {
		const [classes, word] = lookOf(part.dataset['part']);
		part.setAttribute('class', `${part.dataset['kind'] ?? ''} ${classes}`);
		part.querySelector('.word')?.replaceChildren(word);
	}
	for (const row of section.querySelectorAll<HTMLElement>('[data-row]')) {
		const [classes, , sentence] = lookOf(row.dataset['row']);
		row.className = classes;
		row.lastElementChild?.replaceChildren(sentence);
	}
}

/** By part, after the changes of all moments up to this one. */
export function looksAt(
	{looks}: ReplayData,
	{moments}: ScenarioData,
	index: number,
): ReadonlyMap<number, Look> {
	const byPart = new Map<number, Look>();
	for (const [, changes] of moments.slice(0, index + 1)) {
		for (let at = 0; at < changes.length; at += 2) {
			const look = looks[changes[at + 1] ?? -1];
			if (look !== undefined) {
				byPart.set(changes[at] ?? -1, look);
			}
		}
	}
	return byPart;
}

/** Copies the scenario's timeline below the slider, and gives the line that marks the time. `null`: it has no timeline. */
export function showTimeline(section: HTMLElement, {anchor}: ScenarioData): Element | null {
	const bands = find(section, '.bands');
	bands.replaceChildren();
	const copy = document.querySelector(`#${anchor} svg.timeline`)?.cloneNode(true);
	if (!(copy instanceof SVGElement)) {
		return null;
	}
	for (const own of copy.querySelectorAll('[id]')) {
		own.removeAttribute('id');
	}
	// A pattern in a closed details element paints nothing.
	find(copy, 'pattern').id = 'bands-hatch';
	for (const hatched of copy.querySelectorAll('[fill]')) {
		hatched.setAttribute('fill', 'url(#bands-hatch)');
	}
	const cursor = document.createElementNS('http://www.w3.org/2000/svg', 'line');
	cursor.setAttribute('class', 'cursor');
	cursor.setAttribute('y1', '14');
	cursor.setAttribute('y2', copy.getAttribute('height') ?? '0');
	copy.append(cursor);
	bands.append(copy);
	return cursor;
}
