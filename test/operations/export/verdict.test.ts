/** Whoever builds from an export learns first what the forecast says of the design. */
import test from 'ava';
import {shippedText} from '../../_support/networks.ts';
import {exported} from '../_support/runbook.ts';

const openingOf = (name: string): string =>
	exported(shippedText(name)).runbook.split('\n\n')[1] ?? '';

test('the runbook opens with the verdict, and warns only of a design that is not ready', t => {
	t.regex(openingOf('openvpn-two-node'), /^\*\*Forecast: Not ready\.\*\* \S.* Do not build it yet/);
	t.regex(
		openingOf('gallery/company'),
		/^\*\*Forecast: No flaw found so far\.\*\* `ringproof prove`/,
	);
});
