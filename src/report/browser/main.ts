/** The report's one script. The page can be read without it. `npm run generate` bundles it into ../page/script.ts. */
import {addCopyButton} from './copy.ts';
import {addPlayer} from './player.ts';

/** A link to folded evidence unfolds it. */
function unfold(hash: string): void {
	let part = document.getElementById(hash.slice(1));
	for (; part !== null; part = part.parentElement) {
		if (part instanceof HTMLDetailsElement) {
			part.open = true;
		}
	}
}

addEventListener('click', ({target}) => {
	unfold((target instanceof Element ? target.closest('a')?.hash : undefined) ?? '');
});
unfold(location.hash);

for (const box of document.querySelectorAll<HTMLElement>('pre.commands')) {
	addCopyButton(box);
}
const replay = document.querySelector<HTMLElement>('[data-replay]');
if (replay !== null) {
	addPlayer(replay);
}
