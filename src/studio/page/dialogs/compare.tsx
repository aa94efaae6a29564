/** The dialog that compares the open design with an earlier version, a saved design or an example. */
import {useEffect, useState} from 'preact/hooks';
import {groupBy} from '../../../core/group-by.ts';
import {counted} from '../../../core/text.ts';
import type {ComparerReply} from '../../play/messages.types.ts';
import {gallery} from '../examples.ts';
import {exampleText} from '../openers.ts';
import {Html, Paragraph} from '../prose.tsx';
import {opened} from '../store.ts';
import {DRAFT_IN_THE_WAY} from '../work/editing.ts';
import {currentWork, draft} from '../work/history.ts';
import {describeSaving} from '../work/saved-at.ts';
import {allWorks} from '../work/saved.ts';
import {Dialog, type DialogProps} from './dialog.tsx';
import {NOT_LOADED} from '../../play/error-text.ts';
import {startWorker} from '../start-worker.ts';

type Candidate = {
	readonly group: string;
	readonly title: string;
	/** Resolves to `null` if the design could not be loaded. */
	readonly read: () => Promise<string | null>;
};

export function Compare({onClose}: DialogProps) {
	const [candidates] = useState(listCandidates);
	const [chosen, choose] = useState('');
	const other = chosen === '' ? undefined : candidates[Number(chosen)];
	return (
		<Dialog title="Compare" onClose={onClose}>
			<label class="field">
				<span>Design A</span>
				<select value={chosen} onChange={({currentTarget}) => choose(currentTarget.value)}>
					<option value="" disabled>
						Choose a design to compare with
					</option>
					{[...groupBy(candidates, ({group}) => group)].map(([group, members]) => (
						<optgroup key={group} label={group}>
							{members.map((member, index) => (
								<option key={index} value={candidates.indexOf(member)}>
									{member.title}
								</option>
							))}
						</optgroup>
					))}
				</select>
			</label>
			<p class="field">
				<span>Design B</span>
				{currentWork.value?.title}, as it is now
			</p>
			{draft.value === null ? (
				other !== undefined && <Comparison key={chosen} other={other} />
			) : (
				<Paragraph class="comparison fail" role="alert" text={DRAFT_IN_THE_WAY} />
			)}
		</Dialog>
	);
}

function listCandidates(): readonly Candidate[] {
	const {id, versions = [], at: shown = 0} = currentWork.value ?? {};
	// A draft and its discarding leave the design as it was.
	const changes = versions
		.slice(0, shown + 1)
		.filter(({design}, index) => design !== null && design !== versions[index - 1]?.design);
	const earlier = changes.slice(0, -1).flatMap(({design}, index) => {
		const [ago, repair] = [changes.length - 1 - index, changes[index + 1]?.repair];
		const when = ago === 1 ? 'before the last change' : `${ago} changes ago`;
		const title = `This design ${when}${repair === undefined ? '' : ` (before the repair: ${repair})`}`;
		return ago === 1 || index === 0 || repair !== undefined ? {title, design} : [];
	});
	const saved = allWorks()
		.filter(work => work.id !== id)
		.map(work => ({
			title: `${work.title} (${counted(work.at, 'change')}, ${describeSaving(work)})`,
			design: work.versions[work.at]?.design ?? null,
		}));
	return [
		...[...earlier.reverse(), ...saved].flatMap(({title, design}) =>
			design === null ? [] : {group: 'Your designs', title, read: () => Promise.resolve(design)},
		),
		...gallery.flatMap(({name, title, group}) =>
			group === undefined ? [] : [{group, title, read: () => exampleText(name)}],
		),
	];
}

function Comparison({other}: {readonly other: Candidate}) {
	const design = opened.value?.design;
	const [reply, setReply] = useState<ComparerReply | null>(null);
	useEffect(() => {
		const worker = startWorker<ComparerReply>('comparer', setReply);
		setReply(null);
		void other
			.read()
			.then(text =>
				text === null
					? setReply({kind: 'failed', message: NOT_LOADED})
					: worker.postMessage([text, design]),
			);
		return () => worker.terminate();
	}, [other, design]);
	if (reply === null) {
		return (
			<p class="comparison hint" role="status">
				Testing both designs in the simulator …
			</p>
		);
	}
	return reply.kind === 'failed' ? (
		<Paragraph class="comparison fail" role="alert" text={reply.message} />
	) : (
		<div class="comparison">
			<Paragraph class="conclusion" role="status" text={reply.conclusion} />
			<Html html={reply.html} />
		</div>
	);
}
