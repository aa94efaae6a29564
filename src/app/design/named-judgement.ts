import {withDesignNamed} from '../../core/design-commands.ts';
import type {Judgement} from '../../judge/scoring/judge.ts';

/** Names the design in the commands of a judgement. The table of failures is most of its size, and has none. */
export const namedJudgement = <Judged extends Judgement>(judged: Judged, file: string): Judged => ({
	...withDesignNamed({...judged, consequences: []}, file),
	consequences: judged.consequences,
});
