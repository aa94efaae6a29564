import base from '../../ava.config.js';

// The tests that also run on Windows and macOS. Run `npm run build:site` first.
export default {
	...base,
	files: ['test/long/portable.test.ts'],
	workerThreads: true,
};
