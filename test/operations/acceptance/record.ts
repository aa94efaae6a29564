/**
 * `npm run record acceptance`: runs the acceptance test on real bonds, on Debian's kernel under qemu, and keeps the nodes' output.
 * Needs what `npm run record kernel` needs, and the lab's image, whose programs the virtual machine gets.
 */
import {execFileSync, spawn} from 'node:child_process';
import {existsSync, mkdirSync, readFileSync, writeFileSync} from 'node:fs';
import {join, resolve} from 'node:path';
import {createInterface} from 'node:readline';
import {parseArgs} from 'node:util';
import {gunzipSync, gzipSync} from 'node:zlib';
import {runAcceptanceTest} from '../../../src/app/audit/accept.ts';
import {acceptanceText} from '../../../src/cli/audit/acceptance-text.ts';
import {sshImage} from '../../live/_support/ssh-lab.ts';
import {BUILD, CASES, DESIGN, FUNCTIONS, NODES, recordingOf} from './_support/bonded.ts';

const {values} = parseArgs({
	options: {cache: {type: 'string', default: 'node_modules/.cache/ringproof-kernel'}},
});

const folder = resolve(values.cache);

const PROGRAMS = `sh cat base64 basename gzip grep mkdir mount nsenter sleep stty timeout uname unshare
	ping ethtool perl lldpd lldpcli lldpctl chronyd chronyc`;

const EXPORT = String.raw`programs=$(for name in ${PROGRAMS.replaceAll(/\s+/g, ' ')}; do command -v $name; done)
libraries=$(ldd $programs | grep -o '[[:space:]]/[^ ]*' | sed 's,^.\(/usr\)\?,/usr,' | sort -u)
tar -chP --hard-dereference $programs $libraries /usr/lib/*/perl-base /etc/passwd /etc/group`;

/** Each line from the serial port is a script, and each line back is its output. */
const INIT = String.raw`#!/bin/sh
export PATH=/usr/sbin:/usr/bin
mount -t proc proc /proc; mount -t sysfs sysfs /sys; mount -t devtmpfs dev /dev
for module in /modules/*; do busybox insmod $module; done
stty raw -echo
echo READY
while read -r line; do echo "$line" | base64 -d | sh -s 2>&1 | gzip -1 | base64 -w 0; echo; done`;

const START = `for device in rack-a rack-b ${NODES.join(' ')}; do on $device lldpd -I 'p*,eno*'; done >/dev/null 2>&1
for node in ${NODES.join(' ')}; do
	on $node chronyd -x -u root 'local stratum 5' 'allow 127.0.0.1' 'port 11123' 'cmdport 0' 'bindcmdaddress /' 'pidfile /run/server.pid'
	on $node chronyd -x -u root 'server 127.0.0.1 port 11123 iburst' 'port 0' 'pidfile /run/client.pid'
done >/dev/null 2>&1`;

async function makeInitrd(): Promise<void> {
	if (!existsSync(join(folder, 'root.cpio'))) {
		execFileSync('bash', ['test/kernel/_support/initramfs.sh', folder], {stdio: 'inherit'});
	}
	const acceptanceFolder = join(folder, 'acceptance');
	mkdirSync(acceptanceFolder, {recursive: true});
	const inImage = ['run', '--rm', '--network=none', await sshImage(), 'sh', '-c', EXPORT];
	execFileSync('tar', ['-x', '-C', acceptanceFolder], {
		input: execFileSync('docker', inImage, {maxBuffer: Infinity}),
	});
	writeFileSync(join(acceptanceFolder, 'init'), INIT, {mode: 0o755});
	const archive = execFileSync('sh', ['-c', 'find . | cpio --quiet -o -H newc'], {
		cwd: acceptanceFolder,
		maxBuffer: Infinity,
	});
	writeFileSync(
		join(acceptanceFolder, '../acceptance.initrd'),
		Buffer.concat([readFileSync(join(folder, 'root.cpio')), archive]),
	);
}

/** The clock counts instructions and skips idle time, so the answers do not depend on the host's load. */
async function boot() {
	const options =
		`-nodefaults -no-reboot -accel tcg -cpu qemu64,+rdrand -icount shift=0,sleep=off -m 1024 -display none -serial stdio
		-kernel vmlinuz -initrd acceptance.initrd -append`.split(/\s+/);
	const kernel =
		'console=ttyS0 loglevel=1 panic=-1 mitigations=off cryptomgr.notests random.trust_cpu=on bonding.max_bonds=0';
	const qemu = spawn('qemu-system-x86_64', [...options, kernel], {
		cwd: folder,
		stdio: ['pipe', 'pipe', 'inherit'],
	});
	const lines: AsyncIterator<string, undefined> = createInterface(qemu.stdout)[
		Symbol.asyncIterator
	]();
	const nextLine = async (): Promise<string> => {
		const {value} = await lines.next();
		if (value === undefined) throw new Error('qemu has ended.');
		return value;
	};
	for (let line = await nextLine(); line !== 'READY'; line = await nextLine())
		process.stderr.write(line);
	let queue = Promise.resolve('');
	const shell = (script: string): Promise<string> =>
		(queue = queue.then(async () => {
			qemu.stdin.write(`${Buffer.from(`${FUNCTIONS}\n${script}\n`).toString('base64')}\n`);
			return gunzipSync(Buffer.from(await nextLine(), 'base64')).toString();
		}));
	return {shell, [Symbol.dispose]: () => void qemu.kill()};
}

await makeInitrd();
using machine = await boot();
process.stderr.write(await machine.shell(`${BUILD}\n${START}`));
for (const [name, atSwitches] of Object.entries(CASES)) {
	// LLDP and slow LACP send every 30 s.
	process.stderr.write(await machine.shell(`${atSwitches}\nsleep 40`));
	const outputs: Record<string, string[]> = {};
	const ask = async (host: string, script: string): Promise<string> => {
		// The nodes of a round work at the same time.
		await machine.shell(
			`(on ${host} sh -s >/tmp/${host}.out; : >/tmp/${host}.done) >/dev/null 2>&1 <<'SCRIPT' &\n${script}\nSCRIPT`,
		);
		const output = await machine.shell(
			`until [ -e /tmp/${host}.done ]; do sleep 2; done; cat /tmp/${host}.out; busybox rm /tmp/${host}.done`,
		);
		(outputs[host] ??= []).push(output);
		return output;
	};
	const result = await runAcceptanceTest(DESIGN, {
		hosts: NODES,
		ask,
		measuredAt: new Date(),
		onRound: ({title}) => process.stderr.write(`${title}\n`),
	});
	process.stdout.write(`${name}: ${acceptanceText(result, 120)}\n\n`);
	writeFileSync(recordingOf(name), gzipSync(JSON.stringify(outputs)));
}
