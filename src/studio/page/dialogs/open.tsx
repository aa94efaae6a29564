/** The dialog that opens another cluster: a saved one, the user's files, an example, or a failure that really happened. */
import type {ComponentChildren} from 'preact';
import {useState} from 'preact/hooks';
import {groupBy} from '../../../core/group-by.ts';
import {describeVerdict, VERDICT_TONES} from '../../../report/words.ts';
import {type Example, gallery, incidents} from '../examples.ts';
import {openFiles, openFromGallery, playIncident} from '../openers.ts';
import {currentWork, ownFile, recheckStorage} from '../work/history.ts';
import {openExample, openWork} from '../work/opening.ts';
import {readOwnFile} from '../work/own-file.ts';
import {describeSaving} from '../work/saved-at.ts';
import {allWorks, forget, type Work} from '../work/saved.ts';
import {Dialog, type DialogProps} from './dialog.tsx';
import {Button} from '../button.tsx';

export function Open({onClose}: DialogProps) {
	const file = ownFile.value;
	const entry: DrawEntry = (open, content, more) => (
		<li>
			<Button
				onClick={() => {
					open();
					onClose();
				}}
			>
				{content}
			</Button>
			{more}
		</li>
	);
	const groups = groupBy(gallery, ({group}) => group);
	return (
		<Dialog title="Open" onClose={onClose}>
			<div class="columns open">
				<div>
					<ChooseFiles onClose={onClose} />
					<Saved entry={entry} />
					<Entries title="Outages that really happened">
						{incidents.map(incident => entry(() => playIncident(incident), incident.title))}
					</Entries>
					<Entries title="More examples">
						{file !== null && entry(openOwnFile, 'Your file, as it is on disk')}
						{groups
							.get(undefined)
							?.map(({name, title}) => entry(() => openFromGallery(name), title))}
					</Entries>
				</div>
				<div>
					{[...groups].map(
						([title, designs]) =>
							title !== undefined && (
								<Entries key={title} title={title} look="cards">
									{designs.map(design =>
										entry(() => openFromGallery(design.name), <Card {...design} />),
									)}
								</Entries>
							),
					)}
				</div>
			</div>
			<p class="footer hint">
				Everything is simulated and saved in your browser; nothing is sent anywhere.{' '}
				<a href="licences.txt">Licences</a>
			</p>
		</Dialog>
	);
}

async function openOwnFile(): Promise<void> {
	const text = await readOwnFile();
	if (text !== null) {
		openExample(text);
	}
}

function ChooseFiles({onClose}: DialogProps) {
	return (
		<label class="drop">
			<input
				type="file"
				multiple
				onChange={({currentTarget}) => {
					void openFiles(currentTarget.files ?? []);
					onClose();
				}}
			/>
			<strong>Choose files</strong>
			<span class="hint">
				or drop them on the page: a design, a list of guests, <code>pvereport</code> of each node,
				or the logs of an outage
			</span>
		</label>
	);
}

type EntriesProps = {
	readonly title: string;
	readonly look?: 'entries' | 'cards';
	readonly children: ComponentChildren;
};

function Entries({title, look = 'entries', children}: EntriesProps) {
	return (
		<section aria-label={title}>
			<h3>{title}</h3>
			<ul class={look}>{children}</ul>
		</section>
	);
}

function Card({name, title, verdict = 'inconclusive', missesTwoMs = false}: Example) {
	return (
		<>
			<img src={`designs/${name}.svg`} alt="" loading="lazy" />
			<span>{title}</span>{' '}
			<small class={VERDICT_TONES[verdict]}>{describeVerdict({verdict, missesTwoMs})}</small>
		</>
	);
}

/** Draws an entry whose button opens a design and closes the dialog. `more` stands beside it. */
type DrawEntry = (
	open: () => unknown,
	content: ComponentChildren,
	more?: ComponentChildren,
) => ComponentChildren;

function Saved({entry}: {readonly entry: DrawEntry}) {
	const [works, setWorks] = useState(allWorks);
	const [toConfirm, setToConfirm] = useState<Work | null>(null);
	const remove = (work: Work): void => {
		if (toConfirm === work) {
			forget(work.id);
			recheckStorage();
			setWorks(allWorks());
		}
		setToConfirm(work);
	};
	return works.length === 0 ? null : (
		<Entries title="Saved in this browser">
			{works.map(work =>
				entry(
					() => openWork(() => allWorks().find(({id}) => id === work.id) ?? work),
					<>
						{work.title} <span class="hint">{describeSaving(work)}</span>
					</>,
					work.id !== currentWork.value?.id && (
						<Button key={work.id} class="remove" onClick={() => remove(work)}>
							{toConfirm === work ? 'Really delete' : 'Delete'}
						</Button>
					),
				),
			)}
		</Entries>
	);
}
