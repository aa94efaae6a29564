/** A remedy in two parts: `question` asks the user to measure a round trip, and `wayOut` says what to do if it is too slow. */
import * as z from 'zod';

export const requestSchema = z
	.object({question: z.string(), wayOut: z.string()})
	.describe(
		'The two parts of a text that asks for a round trip, and says what to do if it is too slow.',
	);

export type RoundTripRequest = Readonly<z.infer<typeof requestSchema>>;

export const askWithWayOut = (question: string, wayOut: string) => ({
	remedy: `${question} ${wayOut}`,
	request: {question, wayOut},
});
