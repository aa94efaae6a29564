/** `npm run task accuracy`: tries every case whose truth is known, and renews the list of those in which the tool is wrong. */
import {incidents} from './_support/cases.ts';
import type {Finding} from './_support/finding.types.ts';
import {designFindings} from './_support/judge-design.ts';
import {judgeStatement} from './_support/judge-incident.ts';
import {keepDisagreements} from './_support/known.ts';

const findings: Finding[] = [];
const tell = (finding: Finding): void => {
	findings.push(finding);
	process.stdout.write(
		`${finding.agrees ? 'right' : 'WRONG'}  ${finding.id}  ${finding.instead}\n`,
	);
};
for (const {find} of designFindings()) {
	tell(await find());
}
for (const incident of incidents()) {
	for (const index of incident.statements.keys()) {
		tell(await judgeStatement(incident, index));
	}
}
keepDisagreements(findings);
process.stdout.write(
	`${findings.filter(({agrees}) => agrees).length} of ${findings.length} right\n`,
);
