/** Exported and imported again, a design means the same network, as far as configuration files can say it. */
import {readdirSync, readFileSync} from 'node:fs';
import test from 'ava';
import {exportNetwork} from '../../../src/app/export/export.ts';
import {loadNetwork} from '../../../src/app/design/load-network.ts';
import {createPrng, type Prng} from '../../../src/core/prng.ts';
import {parseDesignDraft} from '../../../src/model/design/load-design.ts';
import {withRealGateways} from '../../../src/operations/audit/real-gateways.ts';
import {importFiles} from '../../../src/operations/import/import.ts';
import {insteadOfWireguard, OTHER_TUNNELS, siteToSite} from '../../_support/site-to-site.ts';
import {drawDesign} from '../../fidelity/_support/draw-design.ts';
import {drawCluster} from '../_support/draw-cluster.ts';
import {meaningOf} from '../_support/meaning.ts';
import {exported} from '../_support/runbook.ts';
import {addressesIn, afterSave} from '../_support/saved-interfaces.ts';

const SEED = 1;
const DRAWS = 100;

const shipped = ['topology', 'topology/gallery'].flatMap(folder =>
	readdirSync(folder)
		.filter(name => name.endsWith('.yaml'))
		.map(name => ({name, text: readFileSync(`${folder}/${name}`, 'utf8')})),
);

function roundTrip(text: string) {
	const network = loadNetwork(text, 'design.yaml');
	const first = exportNetwork(network);
	const files = first.map(({path, text: content}) => ({
		name: path,
		text: content,
	}));
	const {text: again, findings} = importFiles(files);
	const {spec} = parseDesignDraft(again ?? '', 'again.yaml');
	const second = exported(again ?? '');
	return {
		before: {...meaningOf(network), written: addressesIn(first)},
		after: {
			...meaningOf(withRealGateways(second.network, spec, network)),
			written: addressesIn(second.files.map(file => ({...file, text: afterSave(file.text)}))),
		},
		findingsText: findings.map(finding => finding.text).join('\n'),
	};
}

const routed = Object.entries(OTHER_TUNNELS).map(([kind, keys]) => ({
	name: `a design with routes through ${kind}`,
	text: siteToSite(insteadOfWireguard(keys)),
}));

for (const {name, text} of [...shipped, ...routed]) {
	test(`${name} comes back as it went out`, t => {
		const {before, after, findingsText} = roundTrip(text);
		t.deepEqual(after, before, findingsText);
	});
}

test('of an arbiter with several addresses, the one that the members ask comes back', t => {
	const file = 'topology/reference-two-node-qdevice.yaml';
	const text = readFileSync(file, 'utf8')
		.replace('eth0: {address: 203.0.113.5/24', 'eth1: {address: 10.9.0.5/24}\n      $&')
		.replace('{host: arbiter,', '{host: arbiter, address: 10.9.0.5,');
	const {before, after, findingsText} = roundTrip(text);
	t.deepEqual(after, before, findingsText);
	t.regex(JSON.stringify(after), /10\.9\.0\.5/);
});

test('wg-quick routes the subnets among a peer’s AllowedIPs, unless its table is off', t => {
	const routesWith = (option: string) => {
		const files = exportNetwork(loadNetwork(siteToSite(), 'design.yaml'))
			.filter(({path}) => !path.includes('interfaces.d'))
			.map(({path, text}) => ({
				name: path,
				text: text.replace(
					'[Interface]',
					`$&\nAddress = 10.99.0.${path.startsWith('firewall1') ? 1 : 2}/24\n${option}`,
				),
			}));
		return meaningOf(loadNetwork(importFiles(files).text ?? '', 'again.yaml')).machines['firewall1']
			?.routes;
	};
	t.deepEqual(routesWith('Table = off'), []);
	t.deepEqual(routesWith(''), [{subnet: '10.2.0.0/24', gateway: '10.99.0.2', port: 'wg0'}]);
});

const DRAWN: readonly (readonly [string, (prng: Prng) => string])[] = [
	['every transport and quorum', prng => drawDesign(prng).text],
	['bonds, VLANs, bridges and tunnels', drawCluster],
];

for (const [what, draw] of DRAWN) {
	test(`${what}: designs drawn by chance come back as they went out`, t => {
		for (let index = 0; index < DRAWS; index += 1) {
			const text = draw(createPrng(SEED, `round trip ${index}`));
			const {before, after, findingsText} = roundTrip(text);
			t.deepEqual(after, before, `draw ${index}: ${findingsText}\n${text}`);
		}
	});
}
