/** What a design alone shows, before anything has run. */
import {check} from '../../app/check/check.ts';
import type {Design} from '../../app/design/design.ts';
import {asSaved} from '../edit/as-saved.ts';
import {prepareResultForPage, type ResultForPage} from './assessment.ts';

export const forecastOf = (design: Design): ResultForPage =>
	prepareResultForPage(check(asSaved(design)).result);
