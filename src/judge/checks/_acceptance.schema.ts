/** The entries under `requirements` that accept a flaw, as a result stores them. */
import type {DeepReadonly} from '../../core/deep-readonly.types.ts';
import * as z from 'zod';

export const entriesToAcceptSchema = z
	.object({
		accept: z.array(z.string()).describe('Each of these keys needs a reason.'),
		survive: z.record(z.string(), z.string()),
		lines: z.array(z.string()),
		profile: z.string(),
	})
	.partial();

export type EntriesToAccept = DeepReadonly<z.infer<typeof entriesToAcceptSchema>>;
