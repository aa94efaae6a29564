/** The certificates of a QDevice with TLS, made with corosync's own tools in the order of `pvecm qdevice setup`. */
import type {Cluster} from '../../../model/network/cluster.types.ts';
import {labNodeOf, type Lab} from '../lab.ts';
import {executeOrThrow} from '../processes/exec.ts';

const SERVER = '/etc/corosync/qnetd/nssdb';
const CLIENT = '/etc/corosync/qdevice/net/nssdb';

/** A new authority signs a certificate for the cluster `$1`. Prints the members' database. */
const ISSUE = `
set -e
rm -rf ${SERVER} ${CLIENT}
mkdir -p "$(dirname ${CLIENT})"
{
	corosync-qnetd-certutil -i
	corosync-qdevice-net-certutil -i -c ${SERVER}/qnetd-cacert.crt
	corosync-qdevice-net-certutil -r -n "$1"
	corosync-qnetd-certutil -s -c ${CLIENT}/qdevice-net-node.crq -n "$1"
	corosync-qdevice-net-certutil -M -c "${SERVER}/cluster-$1.crt"
} >&2
tar -cz -C ${CLIENT} . | base64 -w 0`;

const INSTALL = `mkdir -p ${CLIENT} && printf %s "$1" | base64 -d | tar -xz --no-same-owner -C ${CLIENT}`;

export async function issueCertificates(
	lab: Lab,
	{name, members, qdevice}: Cluster,
): Promise<void> {
	if (qdevice?.tls !== true) {
		return;
	}
	const database = await executeOrThrow(labNodeOf(lab, qdevice.device).container, [
		'sh',
		'-c',
		ISSUE,
		'sh',
		name,
	]);
	await Promise.all(
		members.map(({device}) =>
			executeOrThrow(labNodeOf(lab, device).container, ['sh', '-c', INSTALL, 'sh', database]),
		),
	);
}
