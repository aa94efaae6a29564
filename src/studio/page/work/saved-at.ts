import {refusedWorks, type Work} from './saved.ts';

/** When the storage last accepted a design. Lists show it, since designs often have the same title. */
export const describeSaving = ({id, savedAtMs}: Work): string =>
	savedAtMs === null || refusedWorks.value.some(work => work.id === id)
		? 'Not saved, only in this tab'
		: new Date(savedAtMs).toLocaleString(undefined, {dateStyle: 'medium', timeStyle: 'short'});
