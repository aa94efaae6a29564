import * as z from 'zod';

import type {CheckId} from './check-id.types.ts';

/** A check's id in a stored result. It is read as any text, because another release may have other checks. */
export const checkIdSchema = z.string() as z.ZodType as z.ZodType<CheckId>;

/** Whether a list of ids, such as a finding's `checks`, has this check. */
export const hasCheck = (ids: readonly string[], id: CheckId): boolean => ids.includes(id);
