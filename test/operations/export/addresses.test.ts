/** Made-up addresses are named, and the public ones that a failover needs are on the list of parts. */
import {readFileSync} from 'node:fs';
import test from 'ava';
import {init} from '../../../src/app/init/init.ts';
import {specOf} from '../../../src/model/design/load-design.ts';
import {GALLERY, galleryPlace, ownCopy} from '../../../src/model/draft/gallery.ts';
import {routedAddress} from '../../../src/model/edit/addresses.ts';
import {madeUpAddresses} from '../../../src/operations/export/made-up-addresses.ts';
import {hardwareOf} from '../../../src/report/summary/hardware.ts';
import {atHoster, NAT_BRIDGE} from '../../_support/at-hoster.ts';
import {networkOf} from '../../_support/networks.ts';
import {exported} from '../_support/runbook.ts';

const madeUp = (text: string) => madeUpAddresses(networkOf(text)).map(({address}) => address);
const top = (text: string): string => exported(text).runbook.split('\n## ')[0] ?? '';

test('a draft’s addresses are made up until they are replaced or confirmed', t => {
	const rented = init({nodes: 2, where: 'rented'}).text;
	t.regex(top(rented), /Made-up[^]*198\.18\.12\.2 +\| servers\.node2\.interfaces\.vmbr0/);
	t.notRegex(exported(rented.replaceAll(/198\.18\.(?=1)/g, '100.64.')).runbook, /Made-up|198\.18/);
	const home = init({nodes: 2, firewall: 'one'}).text;
	t.deepEqual(madeUp(home), ['10.0.0.11', '10.0.0.12', '10.0.0.1', '198.51.100.2']);
	t.deepEqual(madeUp(home.replace(/ +- Which network do.*\n/, '')), ['198.51.100.2']);
	const copied = GALLERY.filter(
		name => madeUp(ownCopy(readFileSync(galleryPlace(name), 'utf8'), 'init')).length > 0,
	);
	t.true(copied.includes('vswitch') && !copied.includes('three-mini-pcs'));
});

test('a VPS that a repair adds has a made-up address, and keeps its hoster’s network', t => {
	const eth0 = routedAddress(specOf(atHoster()));
	const servers = `vps: {role: bystander, interfaces: ${JSON.stringify({eth0})}}`;
	const text = atHoster({more: {servers, uplinks: 'vps-out: {from: vps.eth0, to: outside}'}});
	t.deepEqual(madeUp(text), eth0.address.split('/', 1));
	t.deepEqual(exported(text).blocks.find(({script}) => script.includes('apply.sh network'))?.on, [
		'n1',
		'n2',
		'n3',
	]);
});

const partsOf = (text: string): string =>
	hardwareOf(networkOf(text))
		.map(({item, specification}) => `${item} ${specification}`)
		.join('\n');

test('the parts have a public subnet only where guests are reached through the private network', t => {
	t.regex(partsOf(atHoster()), /public subnet/);
	t.regex(partsOf(atHoster({guest: 'network: vmbr1, users: inside'})), /public subnet/);
	t.notRegex(partsOf(atHoster({guest: 'network: nat', more: NAT_BRIDGE})), /public subnet/);
});

test('guests behind NAT share a failover IP only if they restart together', t => {
	const guest = 'network: nat, users: outside, addressMovesIn: 1min';
	const apart = atHoster({guest, more: NAT_BRIDGE});
	t.regex(partsOf(apart), /6 failover IPs/);
	t.regex(exported(apart).left, /failover IP for each of app1 to app6/);
	const ranked = apart.replace('server: n1..3', 'server: n1, group: {n1: 3, n2: 2, n3: 1}');
	t.regex(partsOf(ranked), /1 failover IP/);
	t.regex(exported(ranked).runbook, /share a failover IP: app1 to app6[^]*--nodes n1:2,n2:1,n3:0/);
});
