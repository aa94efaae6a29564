import {formatDurationMs} from '../../../core/units.ts';
import {endsFirstExchange, exchangeMs} from '../../../model/network/queries/first-exchange.ts';
import type {Check} from '../check.types.ts';
import {failed, notApplicable, passed} from '../_outcome.ts';

const TEXT = {
	never: (exchange: string) =>
		'With these timers, a repaired mesh cable can stay unused for 30 s, and a second failure in that time separates nodes. ' +
		`OpenFabric needs 5 s to take a cable into use, but times out after ${exchange}.`,
};

export const repairedCableUsed: Check = {
	id: 'repaired-cable-used',
	titles: {
		pass: 'OpenFabric uses a repaired cable within seconds',
		fail: 'OpenFabric may leave a repaired cable unused for half a minute',
	},
	category: 'recovery',
	source:
		'FRR, isisd/fabricd.c: ' +
		'the first exchange lasts 5 s at least and times out after twice the hello interval times the multiplier. ' +
		'Run in the lab with fabricd 8.4.4: up to 31 s with 1 s × 2.',
	gate: false,
	costs: 'whole',
	judge({network: {routing}}) {
		if (routing?.protocol !== 'openfabric') {
			return notApplicable('No nodes route for each other with OpenFabric.');
		}
		const values = {exchangeMs: exchangeMs(routing)};
		return endsFirstExchange(routing)
			? passed('A repaired cable is used again within some seconds.', values)
			: failed(
					{
						reason: TEXT.never(formatDurationMs(values.exchangeMs)),
						remedy:
							'Set `helloMultiplier: 3` in `stack.routing` (`openfabric hello-multiplier 3`).',
					},
					values,
				);
	},
};
