/** The answers that have nothing but their clause. */
import type {ClaimAnswer} from './answer.types.ts';

export const unknownAnswer = (found: string): ClaimAnswer => ({status: 'unknown', found});

export const failedAnswer = (found: string): ClaimAnswer => ({status: 'fail', found});
