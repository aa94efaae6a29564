/** The pauses are those of socket_restart_pause in OpenVPN's init.c, in 2.5.1 and 2.6.14. */
import test from 'ava';
import {retryPauseMs} from '../../../src/model/overlays/_openvpn-retry.ts';
import {networkOf, shippedText} from '../../_support/networks.ts';
import {tunnelledDesign} from '../../_support/tunnelled-design.ts';
import {imported} from '../../operations/_support/reports.ts';
import {exported} from '../../operations/_support/runbook.ts';

const star = (overlay = ''): string => tunnelledDesign({kind: 'openvpn', overlay});
const pair = (overlay = ''): string =>
	star(overlay)
		.replace(/kind: openvpn.*/, 'kind: openvpn-p2p, between: [n1, n2],')
		.replace(', n3: 10.1.0.3', '')
		.replaceAll('over: vpn', 'over: eth0');
const onDebian11 = (text: string): string => text.replace('proxmox-ve-9', 'proxmox-ve-7');

function pausesOf(text: string): readonly number[] {
	const network = networkOf(text);
	const options = network.overlays[0]?.options;
	return options === undefined || !('retryPauseMaxMs' in options)
		? []
		: [0, 4, 5, 6, 12, 13, 1000].map(failures => retryPauseMs(network, options, failures) / 1000);
}

test('a client doubles its pause from the fifth failure on, up to 300 s or the design’s limit', t => {
	t.deepEqual(pausesOf(star()), [1, 1, 2, 4, 256, 300, 300]);
	t.deepEqual(pausesOf(star(', retryPauseMax: 3s')), [1, 1, 2, 3, 3, 3, 3]);
	t.deepEqual(pausesOf(onDebian11(star())), [5, 5, 10, 20, 300, 300, 300]);
	t.deepEqual(pausesOf(onDebian11(star(', retryPauseMax: 1s'))), [1, 1, 1, 1, 1, 1, 1]);
});

test('an end without TLS backs off only before OpenVPN 2.6', t => {
	t.deepEqual(pausesOf(pair()), [1, 1, 1, 1, 1, 1, 1]);
	t.deepEqual(pausesOf(onDebian11(pair())), [5, 5, 10, 20, 300, 300, 300]);
});

test('the limit is in the file of every end that connects, and only if the design has one', t => {
	const limited = (text: string): readonly string[] =>
		exported(text)
			.files.filter(file => /^connect-retry 1 7$/m.test(file.text))
			.map(({path}) => path.split('/')[0] ?? '');
	t.deepEqual(limited(star(', retryPauseMax: 7s')), ['n2', 'n3']);
	t.deepEqual(limited(pair(', retryPauseMax: 7s')), ['n1', 'n2']);
	const {files} = exported(shippedText('openvpn-three-node'));
	t.false(files.some(({text}) => text.includes('connect-retry')));
});

/** Imports an exported design in which n2 has another line. */
function importedWith(text: string, line: string) {
	const files = exported(text)
		.files.filter(({path}) => /\/etc\/(openvpn|network|hostname|corosync)/.test(path))
		.map(file => ({
			name: file.path,
			text: file.path.startsWith('n2/') ? file.text.replace(/^connect-retry.*/m, line) : file.text,
		}));
	const overlay = Object.values(imported(files).spec.overlays ?? {})[0];
	return overlay !== undefined && 'retryPauseMax' in overlay ? overlay.retryPauseMax : 'default';
}

test('import takes the limit of the slowest end', t => {
	for (const design of [star, pair]) {
		const lines = [
			'connect-retry 1 7',
			'connect-retry 1 20',
			'connect-retry 30 2',
			'connect-retry 1',
			'',
		];
		t.deepEqual(
			lines.map(line => importedWith(design(', retryPauseMax: 7s'), line)),
			['7s', '20s', '30s', 'default', 'default'],
		);
	}
});
