/** The answers that have nothing but their clause. */
import type {Answer} from './measurement.types.ts';

export const unknownAnswer = (found: string): Answer => ({status: 'unknown', found});

export const failedAnswer = (found: string): Answer => ({status: 'fail', found});
