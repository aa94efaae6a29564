/** What an import could not know or could not express. */
import * as z from 'zod';
import {choice, bool, text} from './fields.ts';
import {required, section} from '../../../core/section.ts';

const patterns = (description: string) =>
	z
		.array(z.string().max(200))
		.max(1000)
		.describe(`${description} A final \`*\` matches any ending.`);

export const unconfirmedSchema = z
	.array(
		section('One open question.', {
			kind: required(
				choice(
					['guessed', 'dropped', 'conflict'],
					'`guessed`: no file says it. `dropped`: a file says it, and the design does not have it. `conflict`: the files contradict each other or show a defect.',
				),
			),
			text: required(text('The question, or what was found.')),
			from: text('The file and line.'),
			assumption: choice(
				['cable-rate', 'line-delay', 'gateway'],
				'The written figures that are guesses. The speeds of cables and the delays between sites are judged at both ends of their range. ' +
					'No result names the address of a `gateway`.',
			),
			cables: patterns('The cables that `assumption` is about. Default: all.'),
			worstCase: bool(
				'Whether the design has the worse answer, so that a ready verdict holds either way. Default: no.',
			),
			failures: patterns(
				'Failures that may be too costly only because of this, such as `switch:switch1`.',
			),
			checks: patterns(
				'Checks that may fail only because of this; `!` before a name excepts that check.',
			),
			confirmed: bool(
				'Whether somebody has checked it. Then it affects no verdict, and `audit` accepts it. Default: no.',
			),
		}),
	)
	.max(500)
	.describe(
		'What `import` or `init` guessed or dropped. A verdict that rests on an entry is inconclusive until it is confirmed or deleted.',
	);
