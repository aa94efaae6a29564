/** Says what an edit has made better, for the reviewer of a pull request. A gain decides nothing. */
import {listed} from '../../core/text.ts';
import {describeMerit} from '../../report/comparison/change-text.ts';
import {withoutRepeatedKind} from '../../outcome/words/failure-names.ts';
import {type JudgedDesign, listChanges} from '../../judge/compare/changes.ts';
import {withStatus} from '../../core/named-items.ts';

export function listGains(before: JudgedDesign, after: JudgedDesign): readonly string[] {
	const kinds = ['failure', 'silent', 'check', 'link', 'protection'] as const;
	// A question that merely got its answer is no gain. Neither is a part that was removed, and so cannot fail any more.
	const changes = withStatus(listChanges(before, after, {kinds, direction: 'better'}), 'fail');
	const parts = new Set(after.result.consequences.map(({id}) => id));
	const describeFailures = (kind: 'failure' | 'silent', how: string): readonly string[] => {
		const names = changes.flatMap(change =>
			change.kind === kind && parts.has(change.row.id) ? withoutRepeatedKind(change.row) : [],
		);
		return names.length === 0 ? [] : [`The loss of ${listed(names)} costs less${how}.`];
	};
	const others = changes.flatMap(change => {
		if (change.kind === 'check') {
			// The facts describe the reverse edit, so `old` is the check as it is now.
			const {status, title = ''} = change.old ?? {};
			const subjects = change.worseSubjects.map(({subject}) => subject);
			if (subjects.length > 0) {
				return `“${title}” got better for ${listed(subjects)}.`;
			}
			return status === 'pass' ? `Now passed: “${title}”.` : [];
		}
		return change.kind === 'link' || change.kind === 'protection'
			? `The design now ${describeMerit(change)}.`
			: [];
	});
	return [
		...describeFailures('failure', ''),
		...describeFailures('silent', ' if its links stay up'),
		...new Set(others),
	];
}
