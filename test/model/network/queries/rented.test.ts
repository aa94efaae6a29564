import test from 'ava';
import {isRented} from '../../../../src/model/network/queries/rented.ts';
import {shippedNetwork} from '../../../_support/networks.ts';

test('a design without a cluster is rented only if all its servers are', t => {
	t.true(isRented(shippedNetwork('dedibox-gluster-arbiter')));
	t.false(isRented(shippedNetwork('gallery/gluster-pair-arbiter')));
	t.false(isRented(shippedNetwork('gallery/two-firewalls')));
});
