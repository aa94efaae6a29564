/** Compares two designs as they are, without making their steps first. */
import {asWritten} from '../../src/app/compare/improve.ts';
import {rank} from '../../src/app/compare/rank.ts';
import type {Side} from '../../src/report/comparison/comparison.types.ts';
import {recommend} from '../../src/report/comparison/conclusion.ts';
import type {ReportInput} from '../../src/report/report.types.ts';

export function rankDesigns([first, second]: Side<ReportInput>) {
	const ranked = rank([asWritten(first), asWritten(second)]);
	return {...ranked, better: recommend(ranked).better};
}
