/** The field of a new cluster that takes a spreadsheet of guests, with the questions that the list leaves open. */
import {useEffect, useState} from 'preact/hooks';
import {readGuestList} from '../../../app/init/guest-list.ts';
import {
	ALL_CLUSTERS,
	clusterText,
	type GuestList,
	guestListText,
} from '../../../model/draft/guest-list.ts';
import {UNITS} from '../../../operations/import/guest-list/sizes.ts';
import {formatErrorForPage} from '../../play/error-text.ts';
import {Prose} from '../prose.tsx';
import {chooseGuestFile, guestFile, guestListReplies} from '../store.ts';

type ListQuestion = {
	readonly text: string;
	readonly choices: readonly (readonly [value: string, words: string])[];
};

/** The list in the chosen file, or the reason why there is none yet. Both are missing without a file. */
type Reading = {
	readonly guestList?: GuestList;
	readonly refusal?: string;
	readonly questions: readonly ListQuestion[];
};

export function useGuestList(): Reading {
	const [file, replies] = [guestFile.value, guestListReplies.value];
	const [done, setDone] = useState<{file: File; replies: Replies; reading: Reading}>();
	useEffect(() => {
		let isCurrent = true;
		if (file !== null) {
			void read(file, replies).then(reading => isCurrent && setDone({file, replies, reading}));
		}
		return () => {
			isCurrent = false;
		};
	}, [file, replies]);
	if (file === null) return {questions: []};
	const refusal = `Reading ${file.name} …`;
	if (done?.file !== file) return {refusal, questions: []};
	return done.replies === replies ? done.reading : {refusal, questions: done.reading.questions};
}

type Replies = typeof guestListReplies.value;

async function read(file: File, replies: Replies): Promise<Reading> {
	const questions: ListQuestion[] = [];
	const ask = (text: string, choices: ListQuestion['choices']): string | undefined => {
		questions.push({text, choices});
		return choices.find(([value]) => value === replies[text])?.[0];
	};
	try {
		const guestList = await readGuestList(new Uint8Array(await file.arrayBuffer()), {
			file: file.name,
			askUnit(question) {
				const reply = ask(
					question,
					UNITS.map(unit => [unit, unit]),
				);
				return Promise.resolve(UNITS.find(unit => unit === reply));
			},
			askClusters(clusters) {
				const reply = ask('Which cluster’s guests move?', [
					...clusters.map(cluster => [cluster.name, clusterText(cluster)] as const),
					[ALL_CLUSTERS, 'All of them together'],
				]);
				return Promise.resolve(reply === undefined ? [] : [reply]);
			},
		});
		return {guestList, questions};
	} catch (error) {
		const open = questions.find(({text}) => (replies[text] ?? '') === '');
		const refusal = open
			? `The list leaves a question open. ${open.text}`
			: formatErrorForPage(error);
		return {refusal, questions};
	}
}

export function GuestListField({guestList, refusal, questions}: Reading) {
	return (
		<>
			<label class="drop guest-list">
				<input
					type="file"
					onChange={({currentTarget}) => {
						chooseGuestFile(currentTarget.files?.[0] ?? null);
						// The same file can then be chosen again after a correction.
						currentTarget.value = '';
					}}
				/>
				<strong>Choose a list of guests</strong>
				<span class={refusal === undefined ? 'hint' : 'fail'} aria-live="polite">
					<Prose
						text={
							refusal ??
							(guestList
								? guestListText(guestList)
								: 'an export of RVTools, or any table with a name and memory')
						}
					/>
				</span>
			</label>
			{guestFile.value !== null && (
				<div class="parts">
					{questions.map(question => (
						<QuestionField key={question.text} {...question} />
					))}
					<p>
						<button type="button" onClick={() => chooseGuestFile(null)}>
							Remove the list
						</button>
					</p>
				</div>
			)}
		</>
	);
}

function QuestionField({text, choices}: ListQuestion) {
	return (
		<label>
			<Prose text={text} />
			<select
				value={guestListReplies.value[text] ?? ''}
				onChange={({currentTarget}) => {
					guestListReplies.value = {...guestListReplies.value, [text]: currentTarget.value};
				}}
			>
				<option value="">Choose one</option>
				{choices.map(([value, words]) => (
					<option key={value} value={value}>
						{words}
					</option>
				))}
			</select>
		</label>
	);
}
