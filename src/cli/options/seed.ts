/** The seed as an option: a whole number that every later run can be given again. */
import {Option} from 'commander';
import {upTo} from './counts.ts';
import {COUNT_LIMITS} from '../runs/limits.ts';

/** The same for everybody, so that two people who prove one design see the same faults. */
export const DEFAULT_SEED = 1;

export const parseSeed = upTo(COUNT_LIMITS.seed);

export const seedOption = (description = 'random seed'): Option =>
	new Option('--seed <number>', description).argParser(parseSeed).default(DEFAULT_SEED);
