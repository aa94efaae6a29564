/** A NAS with a cable to each node, and one address for all of them. */
import test from 'ava';
import {loadNetwork} from '../../../src/app/design/load-network.ts';
import {storageGaps} from '../../../src/model/workload/storage-gaps.ts';
import {importFiles} from '../../../src/operations/import/import.ts';

const NODES = [1, 2, 3];

const COROSYNC = `totem {
  cluster_name: direct
  version: 2
}
nodelist {
${NODES.map(n => `  node {\n    name: pve${n}\n    nodeid: ${n}\n    ring0_addr: 10.1.0.${n}\n  }`).join('\n')}
}
`;

const interfacesOf = (n: number, prefix: number): string => `auto eno1
iface eno1 inet static
	address 10.1.0.${n}/24
	gateway 10.1.0.254

auto eno2
iface eno2 inet static
	address 172.20.${n}.2/${prefix}
	mtu 9000
	up ip route add 172.20.9.9 via 172.20.${n}.1
`;

function imported(reported: readonly number[], prefix = 30) {
	const {text, questions} = importFiles([
		{name: 'pve1/corosync.conf', text: COROSYNC},
		{
			name: 'pve1/storage.cfg',
			text: 'nfs: vms\n\tserver 172.20.9.9\n\texport /vms\n\tcontent images\n',
		},
		...reported.map(n => ({name: `pve${n}/interfaces`, text: interfacesOf(n, prefix)})),
	]);
	const asksAboutCables = questions.some(question => question.text.includes('a cable of its own'));
	return {network: loadNetwork(text ?? '', 'cluster.yaml'), asksAboutCables};
}

for (const reported of [NODES, [2]]) {
	test(`the far end of each /30 is the NAS, with the files of ${reported.length} of 3 nodes`, t => {
		const {network, asksAboutCables} = imported(reported);
		t.like(network.workload.sharedDisks, [{target: {device: 'storage', address: '172.20.9.9'}}]);
		t.deepEqual(
			network.cables.filter(({b}) => b.device === 'storage').map(({a}) => `${a.device}.${a.port}`),
			NODES.map(n => `pve${n}.eno2`),
		);
		t.deepEqual(storageGaps(network), []);
		t.false(network.devices.some(({id}) => id === 'gateway'));
		t.true(asksAboutCables);
	});
}

test('the next hop in a larger subnet is not taken for the NAS', t => {
	t.false(imported(NODES, 24).asksAboutCables);
});
