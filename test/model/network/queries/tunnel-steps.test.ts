/** After most failures, the search keeps the paths beneath the tunnels that it found in the healthy network. */
import test from 'ava';
import {init} from '../../../../src/app/init/init.ts';
import {findPath} from '../../../../src/model/network/queries/find-path.ts';
import {removalOf} from '../../../../src/model/network/queries/removal.ts';
import {viewOf, viewWithBonds} from '../../../../src/model/network/queries/view.ts';
import {networkOf, shippedText} from '../../../_support/networks.ts';

test('the paths after a failure are those that a search from nothing finds', t => {
	const designs = [
		...(['tinc', 'openvpn', 'wireguard'] as const).map(vpn => init({where: 'rented', vpn}).text),
		init({
			where: 'sites',
			places: ['48.14, 11.58', '48.15, 11.58'],
			network: 'redundant',
			vpn: 'tinc',
		}).text,
		shippedText('tinc-three-node-partial'),
	];
	let keptCount = 0;
	for (const network of designs.map(text => networkOf(text))) {
		const ends = network.cluster?.rings.flatMap(({addresses}) => addresses) ?? [];
		const questions = ends.flatMap(({device: from}) =>
			ends.filter(({device}) => device !== from).map(({address}) => ({from, address})),
		);
		for (const failure of network.failureDomains) {
			const view = viewOf(network, removalOf([failure]));
			const fresh = viewWithBonds(view, new Map());
			keptCount += Number(view.reusable !== null && fresh.reusable === null);
			t.deepEqual(
				questions.map(question => findPath(view, question)),
				questions.map(question => findPath(fresh, question)),
				`${network.title}: ${failure.id}`,
			);
		}
	}
	t.true(keptCount >= 20, `${keptCount} views kept paths`);
});
