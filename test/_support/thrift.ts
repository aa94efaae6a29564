/** Loaded before every test file. In a whole run, reading the source maps of 900 modules costs more than most tests. */
import '../../src/cli/tune-v8.ts';
import {STAGED} from './staged.ts';

process.setSourceMapsEnabled(STAGED === undefined);
