/** Which formats there are, in the order in which help texts list them. */
import {badge} from './formats/badge.ts';
import {csv} from './formats/csv.ts';
import {failures} from './formats/failures.ts';
import {github} from './formats/github.ts';
import {html} from './formats/html.ts';
import {json} from './formats/json.ts';
import {junit} from './formats/junit.ts';
import {markdown} from './formats/markdown.ts';
import {order} from './formats/order.ts';
import type {ReportFormat} from './report.types.ts';
import {sarif} from './formats/sarif.ts';

export const REPORT_FORMATS: readonly ReportFormat[] = [
	html,
	markdown,
	junit,
	json,
	sarif,
	github,
	csv,
	failures,
	badge,
	order,
];
