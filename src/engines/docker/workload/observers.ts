/** The observers' programs, which lie beside the image's files and are put into a node when it needs them. */
import {ownText} from '../../../core/files/own.ts';

export function observerProgram(
	name:
		| 'ceph-admin'
		| 'ceph-client'
		| 'ceph-manager'
		| 'ceph-mon'
		| 'gluster-client'
		| 'iscsi-disk'
		| 'sanlock-host',
): Promise<string> {
	return ownText(`lab/observers/${name}.py`);
}
