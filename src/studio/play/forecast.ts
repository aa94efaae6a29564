/** What a design alone shows, before anything has run. */
import {check} from '../../app/check/check.ts';
import type {Design} from '../../app/design/design.ts';
import {assess, type Assessment} from './assessment.ts';

/** Its commands name the file as which the studio saves the design. */
export const forecastOf = (design: Design): Assessment =>
	assess(check({...design, file: `${design.network.name}.yaml`}).result);
