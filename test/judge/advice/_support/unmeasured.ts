/** The law that no step turns a failed answer into an unknown one, and rented clusters with a slow ping to try it on. */
import type {RepairPlan} from '../../../../src/app/advise/plan/plan-repairs.ts';
import {init} from '../../../../src/app/index.ts';
import {UNTESTED} from '../../../../src/judge/scoring/findings/read.ts';
import type {Answers} from '../../../../src/model/draft/answers.types.ts';

/** An answer may become unknown only for lack of a run, or by a question that was open before the step. */
export const listHiddenFailures = ({needed, recommended}: RepairPlan): readonly string[] =>
	[...needed, ...recommended].flatMap(({proposals, before, after}) =>
		(['latency', 'quorum', 'guests'] as const).flatMap(question => {
			const [old, now] = [before, after].map(({judgement}) => judgement.answers[question]);
			const wasOpen = (id: string): boolean =>
				id === UNTESTED ||
				before.judgement.findings.some(other => other.id === id && other.unanswered === true);
			const doubts = after.judgement.findings.filter(
				({id, unanswered}) =>
					unanswered === true && now?.findings.includes(id) === true && !wasOpen(id),
			);
			return old?.mark === 'fail' && now?.mark === 'unknown'
				? doubts.map(
						({id}) => `${String(proposals.map(change => change.id))} leaves ${question} to ${id}`,
					)
				: [];
		}),
	);

/** Rented servers whose tunnel is corosync's first link, and has this ping between the first two. */
export const pingedTunnel = (answers: Partial<Answers>, ping: string): string =>
	`${init({where: 'rented', vpn: 'wireguard', ...answers}).text}\npings: [{between: [node1, node2], over: vpn, ${ping}}]\n`;

export const SLOW_PING = 'sent: 300, min: 11ms, mean: 11.4ms, max: 13ms';
