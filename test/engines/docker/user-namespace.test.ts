/** What the live lab refuses where the Docker daemon runs its containers in a user namespace. */
import {readFileSync} from 'node:fs';
import test from 'ava';
import {listUnsupportedInUserNamespace} from '../../../src/engines/docker/unsupported-by-machine.ts';
import {networkOf} from '../../_support/networks.ts';
import {diskDesign, shareDesign} from '../../_support/workload-designs.ts';

const GLUSTER = readFileSync('topology/gallery/gluster-pair-arbiter.yaml', 'utf8');

const DAEMONS = {
	plain: {isRootless: false, isRemapped: false},
	rootless: {isRootless: true, isRemapped: false},
	remapped: {isRootless: false, isRemapped: true},
};

function refused(design: string, daemon: keyof typeof DAEMONS): readonly string[] {
	const network = networkOf(design);
	return listUnsupportedInUserNamespace(DAEMONS[daemon], network).map(({what}) => what);
}

test('Gluster and NFS need the host’s own root, and iSCSI does not', t => {
	for (const daemon of ['rootless', 'remapped'] as const) {
		t.deepEqual(refused(GLUSTER, daemon), ['Gluster']);
		t.deepEqual(refused(shareDesign('nfs'), daemon), ['an NFS server']);
		t.deepEqual(refused(shareDesign('smb'), daemon), [], 'the lab runs no SMB server');
		t.deepEqual(refused(diskDesign('initiator: libiscsi'), daemon), []);
	}
	t.deepEqual(refused(GLUSTER, 'plain'), []);
});
