import {groupBy} from '../../../core/group-by.ts';
import {shortNames} from '../../../report/picture/names.ts';
import {GUEST_HEIGHT, GUESTS_TOP} from '../../play/layout.ts';
import type {SceneGuest} from '../../play/scene.ts';
import {GUEST_STATES, type GuestState} from '../../../report/drawing/guest-states.ts';
import {STATE_WORDS} from '../../../outcome/words/state-words.ts';
import {guests, type DrawnDesign} from '../store.ts';

const MARGIN = 10;
const GAP = 4;
/** The size of a chip's text, and the width of a letter in the widest of the page's fonts. */
const TEXT = {px: 11, letterEm: 0.62};

const classOf = (state: GuestState): string =>
	state === 'down' ? 'away' : state === 'runs-twice' ? 'twice' : 'disrupted';

type Chip = {
	readonly key: string;
	readonly text: string;
	readonly label: string;
	readonly class: string;
	readonly x: number;
	readonly y: number;
	readonly width: number;
	/** Set where a text that cannot be shortened has to shrink. */
	readonly fontSize?: string;
};

/** Draws each guest in its server, and animates its move to another. A guest that runs nowhere stays where it was, crossed out. */
export function GuestChips({drawn}: {readonly drawn: DrawnDesign}) {
	const chips = [...groupBy(guests.value, ({at}) => at)]
		.flatMap(([server, serverGuests]) => chipsOf(drawn, server, serverGuests))
		// An element that changes its place in the document is not animated.
		.sort((a, b) => a.key.localeCompare(b.key));
	return (
		<g role="list" aria-label="Guests">
			{chips.map(({key, text, label, class: kind, x, y, width, fontSize}) => (
				<g
					key={key}
					class={`guest ${kind}`}
					role="listitem"
					aria-label={label}
					style={{transform: `translate(${x}px, ${y}px)`}}
				>
					<rect width={width} height={GUEST_HEIGHT - 4} rx={5} />
					<text x={width / 2} y={14} text-anchor="middle" style={{fontSize}}>
						{text}
					</text>
				</g>
			))}
		</g>
	);
}

/** Returns the chips of a node's guests. Guests that do not fit are counted in the last row. */
function chipsOf(
	{plan, seats, network}: DrawnDesign,
	server: string,
	serverGuests: readonly SceneGuest[],
): readonly Chip[] {
	const box = plan.devices.get(server);
	if (box === undefined) {
		return [];
	}
	// A box has `rows` rows with `aRow` chips in each.
	const {rows, aRow} = seats;
	const usableWidth = box.width - 2 * MARGIN;
	const width = (usableWidth - (aRow - 1) * GAP) / aRow;
	const placeOf = (seat: number): {x: number; y: number} => ({
		x: box.x + MARGIN + (seat % aRow) * (width + GAP),
		y: box.y + GUESTS_TOP + Math.floor(seat / aRow) * GUEST_HEIGHT,
	});
	const named =
		serverGuests.length <= rows * aRow ? serverGuests : serverGuests.slice(0, (rows - 1) * aRow);
	const shortName = shortNames(
		named.length === 0 ? [] : network.workload.services.map(({name}) => name),
		Math.floor((width - 6) / 6),
	);
	const chips = named.map(({name, state}, seat) => {
		const words = [state !== 'down' && `runs on ${server}`, state && STATE_WORDS[state]];
		return {
			key: `guest ${name}${state === 'runs-twice' ? ` ${server}` : ''}`,
			text: shortName(name),
			label: `guest ${name}: ${words.filter(Boolean).join(', ')}`,
			class: state === undefined ? 'runs' : classOf(state),
			width,
			...placeOf(seat),
		};
	});
	const rest = serverGuests.slice(named.length);
	const harms = GUEST_STATES.map(harm => ({
		class: classOf(harm),
		word: STATE_WORDS[harm],
		count: rest.filter(({state}) => state === harm).length,
	})).filter(({count}) => count > 0);
	const [worst] = harms;
	const counted = `${rest.length} ${named.length === 0 ? 'guests' : 'more'}`;
	const states = harms.map(({count, word}) => `${count} ${word}`).join(', ');
	const text = worst === undefined ? counted : `${worst.count} ${worst.word}`;
	const fittingPx = (usableWidth - 2 * GAP) / (text.length * TEXT.letterEm);
	const count = {
		key: `count ${server}`,
		text,
		...(fittingPx < TEXT.px && {fontSize: `${fittingPx.toFixed(1)}px`}),
		label: `${counted} on ${server}: ${states || 'all run'}`,
		class: `counted ${worst?.class ?? ''}`,
		width: usableWidth,
		...placeOf(named.length),
	};
	return rest.length === 0 ? chips : [...chips, count];
}
