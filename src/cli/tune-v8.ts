/**
 * V8's defaults suit servers that run for days. A command runs for seconds, through much code that is lukewarm, and a third of
 * its processor time went into optimising that code and into collecting short-lived packets. With these settings eight designs
 * are proven in the simulator in 16 s of a processor instead of 26.
 */
import {setFlagsFromString} from 'node:v8';

const FLAGS = [
	'--interrupt-budget=1000000',
	'--max-inlined-bytecode-size-cumulative=200',
	'--semi-space-growth-factor=16',
	// What one scenario has not called, the next one does.
	'--no-flush-bytecode',
];

// That of Node.js 20. Later ones have other flags, and complain of those that they do not know.
if (process.versions.v8.startsWith('11.3.')) {
	setFlagsFromString(FLAGS.join(' '));
}
