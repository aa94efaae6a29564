/** Builds the tool and its page as they are handed out, once for all tests of a run: see test/_support/staged.ts. */
import {stage} from '../../lab/release/stage.mjs';
import {must} from '../../lab/setup/shell.mjs';

await must('the site', [process.execPath, 'lab/build-site.mjs']);
await stage(process.cwd(), process.env.RINGPROOF_STAGED);
