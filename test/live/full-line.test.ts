/** What a real transfer over the ring's own cable does to round trips, beside what the fault `full-queue` says. */
import test from 'ava';
import {lanDesign} from '../_support/lan-design.ts';
import {networkOf} from '../_support/networks.ts';
import {openLab} from './_support/lab.ts';
import {onDevice} from './_support/on-device.ts';

/** A full queue then takes 100 ms: far more than a busy machine adds. */
const RATE_BPS = 20e6;
const PORT = 9000;

const SINK = `use IO::Socket;
$s = IO::Socket::INET->new(LocalPort => ${PORT}, Listen => 5, ReuseAddr => 1);
exit if fork;
while ($c = $s->accept) { next if fork; 1 while sysread($c, $b, 65536); exit }`;

/** Reno sends until a frame is lost, as the kernel's usual cubic does; TCP_CONGESTION is 13 (include/uapi/linux/tcp.h). */
const SOURCE = `use IO::Socket;
exit if fork;
for (1 .. 3) { last if !fork }
$c = IO::Socket::INET->new("10.9.0.2:${PORT}");
setsockopt($c, 6, 13, "reno");
alarm 15;
1 while syswrite($c, "x" x 65536);`;

test('a transfer fills the queue of its cable, and the ring bears it', async t => {
	await using lab = await openLab(networkOf(lanDesign(2).replaceAll('1Gbit', '20Mbit')));
	t.true(await lab.isWhole());
	await onDevice(lab, 'node2', 'sh', '-c', 'perl -e "$0" >/dev/null 2>&1 </dev/null', SINK);
	await onDevice(lab, 'node1', 'sh', '-c', 'perl -e "$0" >/dev/null 2>&1 </dev/null', SOURCE);
	await lab.engine.pass(3000);
	const said = await onDevice(lab, 'node1', 'ping', '-q', '-c', '60', '-i', '0.1', '10.9.0.2');
	const maxMs = Number(/= [\d.]+\/[\d.]+\/([\d.]+)/.exec(said)?.[1]);
	const cable = lab.network.cables.find(({a}) => a.device === 'node1');
	const fullMs = ((cable?.impairment.aToB.queueBytes ?? 0) * 8000) / RATE_BPS;
	t.log(`longest round trip ${maxMs} ms; a full queue takes ${fullMs.toFixed(1)} ms`);
	t.true(maxMs > fullMs / 2 && maxMs < 1.5 * fullMs, said);
	t.true(await lab.isWhole());
});
