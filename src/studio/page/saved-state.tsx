/** Says whether the browser's storage holds the design as the page shows it. */
import {editsWaiting, unsettledFields} from './store.ts';
import {currentWork, save, saveState} from './work/history.ts';
import {Button} from './button.tsx';

const BY_ANOTHER_TAB = {
	deleted: {text: 'Not saved: it was deleted in another tab.', action: 'Save again'},
	changed: {text: 'Another tab has saved a newer version.', action: 'Save this one too'},
};

export function SavedState() {
	const [state, work] = [saveState.value, currentWork.value];
	if (state === 'refused') {
		return (
			<p class="saved fail" role="alert">
				Not saved: the browser’s storage is full or off. Download the design under Share.
			</p>
		);
	}
	if (work !== null && (state === 'deleted' || state === 'changed')) {
		const {text, action} = BY_ANOTHER_TAB[state];
		return (
			<p class="saved fail" role="alert">
				{text} <Button onClick={() => save(work)}>{action}</Button>
			</p>
		);
	}
	const isEditing = unsettledFields.value + editsWaiting.value > 0;
	return (
		<p class="saved">{state === 'saved' && (isEditing ? 'Editing …' : 'Saved in this browser')}</p>
	);
}
