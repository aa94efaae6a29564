import {PassThrough} from 'node:stream';
import {setImmediate as nextTurn} from 'node:timers/promises';
import test from 'ava';
import {RingproofError} from '../../../src/core/errors.ts';
import {panelOver, type PanelClient} from '../../../src/engines/docker/panel/panel-client.ts';
import {PANEL_PROTOCOL} from '../../../src/engines/docker/panel/panel.types.ts';

const LIMITS = {answerMs: 150, pingMs: 50};

/** A panel that answers in the event loop's next turn, except to `stay`. */
function connect(isBusy: boolean): Promise<PanelClient> {
	const [requests, answers] = [new PassThrough(), new PassThrough()];
	requests.on('data', (line: Buffer) => {
		const {id, command} = JSON.parse(String(line)) as {id: number; command: string};
		const reply = JSON.stringify({id, ok: true, result: {protocol: PANEL_PROTOCOL}});
		if (command !== 'stay') {
			setImmediate(() => answers.write(`${reply}\n`));
		}
	});
	return panelOver({requests, answers}, {...LIMITS, isHostBusy: () => isBusy});
}

test('the time in which this process stands still does not count against the panel', async t => {
	const panel = await connect(false);
	// From this phase of the event loop, timers come before input.
	await nextTurn();
	const answer = panel.spin(false);
	Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, LIMITS.answerMs + 10);
	await t.notThrowsAsync(answer);
});

test('a silent panel gets more time on a busy host, and the error then names the load', async t => {
	const cases = [
		[false, /'stay' within 0\.05 s/, /stalled/],
		[true, /'stay' within 0\.15 s/, /overloaded/],
	] as const;
	for (const [isBusy, message, remedy] of cases) {
		const panel = await connect(isBusy);
		const {problems} = await t.throwsAsync(panel.stay(), {instanceOf: RingproofError, message});
		t.is(problems[0]?.code, 'panel-timeout');
		t.regex(problems[0]?.remedy ?? '', remedy);
	}
});
