/** Selectors as steps and expectations write them. */
import * as z from 'zod';
import type {Fault} from '../faults/_fault.ts';
import {NODE_SELECTOR_PATTERN, SELECTOR_PATTERN} from '../faults/_selectors.ts';
import {SCENARIO_LIMITS} from './limits.ts';

export const SELECTOR_PHRASE =
	'a selector such as `node:NAME`, `each:cable`, `any-one-switch` or `minority`';

const selectorLike = (pattern: RegExp) =>
	z
		.string({error: SELECTOR_PHRASE})
		.regex(pattern, {error: SELECTOR_PHRASE})
		.meta({title: 'selector', examples: ['each:node']});

const listOf = <Item extends z.ZodType>(item: Item) =>
	z.array(item).min(1).max(SCENARIO_LIMITS.targets);

const oneOrList = (selector: z.ZodString) =>
	z
		.union([selector, listOf(selector)], {error: SELECTOR_PHRASE})
		.transform(value => [value].flat())
		.describe('The target: a selector, or a list of them.');

const nodeSelector = selectorLike(NODE_SELECTOR_PATTERN);

export const selectors = oneOrList(selectorLike(SELECTOR_PATTERN));

/** Where only nodes can be meant, their bare names work too. */
export const nodeSelectors = oneOrList(nodeSelector);

const side = z.union([nodeSelector, listOf(nodeSelector)], {error: SELECTOR_PHRASE});

const sides = z
	.union([nodeSelector, listOf(side)], {error: SELECTOR_PHRASE})
	.transform(value => (typeof value === 'string' ? [value] : value))
	.describe('One side, or a list of sides. A side is a selector, or a list of them.');

export function targetSchemaOf({accepts, titleOfSides, titleWithoutTarget}: Fault) {
	if (titleOfSides !== undefined) {
		return sides;
	}
	// A site or an overlay stands for its nodes here.
	const isOfNodes = accepts.includes('node') && !accepts.includes('cable');
	const schema = isOfNodes ? nodeSelectors : selectors;
	return titleWithoutTarget === undefined ? schema : schema.optional();
}
