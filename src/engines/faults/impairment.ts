import * as z from 'zod';

import {wholeNumber} from '../../core/fields.ts';
import {lineDelayMs, lineQueueBytes, lineRateBps, share} from '../../core/quantity-schemas.ts';
import {formatRateBps} from '../../core/quantity-text.ts';
import {formatDurationMs} from '../../core/units.ts';
import type {Impairment} from '../../model/network/network.types.ts';
import type {Effect} from '../interface/effect.types.ts';
import {spedUp} from '../interface/sped-up.ts';
import {defineFault, Mistake} from './_fault.ts';
import {bytesText, directionSchema, setting, shareText} from './_params.ts';
import {OF_BAD_PATH} from './_unseen.ts';
import {cablesOfTargets} from './_effects.ts';

const params = z.strictObject({
	extraDelay: lineDelayMs(
		'A one-way delay that adds to the cable’s own, and to that of other faults.',
	).optional(),
	delay: lineDelayMs(
		'The one-way delay that replaces the cable’s own. A shorter one is refused.',
	).optional(),
	jitter: lineDelayMs(
		'Half-width of a uniform spread around the delay; frames keep their order.',
	).optional(),
	loss: share('Frames that are lost, independently of each other.').optional(),
	burstLoss: z
		.strictObject({
			goodToBad: share('Chance per frame that the cable turns bad.'),
			badToGood: share('Chance per frame that a bad cable recovers.'),
			badLoss: share('Loss while the cable is bad.'),
		})
		.optional()
		.describe('Losses that come in bursts (Gilbert and Elliott), on top of `loss`.'),
	duplicate: share('Frames that arrive twice.').optional(),
	reorder: share('Frames that are overtaken by later ones.').optional(),
	corrupt: share('Frames with a flipped bit.').optional(),
	rate: lineRateBps('Bandwidth.').optional(),
	queue: lineQueueBytes('The byte queue in front of a limited rate.').optional(),
	mtu: wholeNumber('Bytes of a layer-3 packet; larger ones vanish.', {
		min: 576,
		max: 65_535,
	}).optional(),
	direction: directionSchema,
});

export const impairment = defineFault({
	kind: 'impairment',
	title: 'Impairment of',
	description: 'Degrades a cable: delay, jitter, loss, duplication, reordering, rate, MTU.',
	accepts: ['cable', 'node', 'provider'],
	unseen: OF_BAD_PATH,
	params,
	details: written => [
		...setting('delay', written.delay, formatDurationMs),
		...setting('extra delay', written.extraDelay, formatDurationMs),
		...setting('jitter', written.jitter, formatDurationMs),
		...setting('loss', written.loss, shareText),
		...setting('burst loss', written.burstLoss, burstText),
		...setting('duplicates', written.duplicate, shareText),
		...setting('reordering', written.reorder, shareText),
		...setting('corruption', written.corrupt, shareText),
		...setting('rate', written.rate, formatRateBps),
		...setting('queue', written.queue, bytesText),
		...setting('MTU', written.mtu, String),
	],
	start({network, targets, params: {direction, extraDelay: ms, ...written}, ...step}) {
		const settings = settingsOf(written);
		if (Object.keys(settings).length === 0 && ms === undefined) {
			throw new Mistake(
				'An impairment without a setting changes nothing.',
				`Give at least one of: ${Object.keys(params.shape)
					.filter(name => name !== 'direction')
					.join(', ')}.`,
			);
		}
		// A ramp's next value starts before the last one ends. Other settings replace each other, but extra delays of one ramp would add up without its id.
		const extraDelay =
			ms === undefined ? undefined : {ms, ...(step.ramp !== undefined && {ramp: step.ramp})};
		const effects = cablesOfTargets(targets).map((cable): Effect => ({
			kind: 'impair',
			cable,
			direction,
			settings,
			...(extraDelay && {extraDelay}),
		}));
		// A `delay` below the cable's own is refused only in a user's scenario. Shipped ones must run on any design.
		const speedUpText =
			step.isOwnTest === true && step.isLiteral !== true ? spedUp(network, effects) : null;
		if (speedUpText !== null) {
			throw new Mistake(
				`${speedUpText}.`,
				'Write `extraDelay`, which adds to a cable’s own delay.',
			);
		}
		return effects;
	},
	ensures: ({targets, params: {direction, extraDelay: extraDelayMs = 0, ...written}}) =>
		cablesOfTargets(targets).map(cable => ({
			kind: 'impaired-cable',
			cable,
			direction,
			settings: settingsOf(written),
			extraDelayMs,
		})),
});

const burstText = (burst: NonNullable<z.output<typeof params>['burstLoss']>): string =>
	`${shareText(burst.badLoss)} (a frame starts a burst with ${shareText(burst.goodToBad)} and ends it with ${shareText(burst.badToGood)})`;

function settingsOf(
	written: Omit<z.output<typeof params>, 'direction' | 'extraDelay'>,
): Partial<Impairment> {
	const {delay, jitter, loss, burstLoss, duplicate, reorder, corrupt, rate, queue, mtu} = written;
	const settings = {
		oneWayDelayMs: delay,
		jitterMs: jitter,
		lossRatio: loss,
		burstLoss: burstLoss && {
			goodToBadRatio: burstLoss.goodToBad,
			badToGoodRatio: burstLoss.badToGood,
			badLossRatio: burstLoss.badLoss,
		},
		duplicateRatio: duplicate,
		reorderRatio: reorder,
		corruptRatio: corrupt,
		rateBps: rate,
		queueBytes: queue,
		mtuBytes: mtu,
	};
	return Object.fromEntries(Object.entries(settings).filter(([, value]) => value !== undefined));
}
