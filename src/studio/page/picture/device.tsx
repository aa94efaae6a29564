import {useComputed} from '@preact/signals';
import type {Device} from '../../../model/network/network.types.ts';
import {px, shortenLabel} from '../../../report/drawing/svg.ts';
import type {Icon} from '../../../report/picture/picture.types.ts';
import {shortNames} from '../../../report/picture/names.ts';
import {
	iconShape,
	outlineShapes,
	textArea,
	usersShapes,
	usersText,
} from '../../../report/picture/shapes.ts';
import {ICON, NAME_CHARACTER_WIDTH} from '../../../report/picture/units.ts';
import {NAME_MARGIN} from '../../play/layout.ts';
import {designCard, deviceCard, type NodeCard} from '../../story/card.ts';
import {isSelected, select} from '../visitor-actions.ts';
import {isReplay, mode, resetsDueMs, scene, shownSecond, type DrawnDesign} from '../store.ts';
import {buttonProps} from './button.ts';
import {Shapes, zoom} from './shapes.tsx';

type Props = {readonly device: Device; readonly drawn: DrawnDesign};

/** The time from a watchdog's last update until it resets its server (watchdog-mux.c). */
const FULL_COUNTDOWN_MS = 70_000;

/** Below this scale a box shows only its name, and its state by colour. */
const DETAIL_SCALE_MIN = 0.58;
/** A name grows as the picture shrinks, as far as its box allows. */
const NAME_PX = {usual: 13.5, besideState: 17, alone: 28};
const LETTER_WIDTH_EM = 0.7;

export function DeviceButton({device, drawn: {network, plan, scale}}: Props) {
	const at = plan.devices.get(device.id);
	const now = scene.value;
	const dueMs = useComputed(() => resetsDueMs.value.get(device.id) ?? null);
	if (at === undefined) {
		return null;
	}
	const resetDueMs = dueMs.value;
	const showsDesignOnly = mode.value === 'build' || (isReplay.value && device.kind !== 'server');

	const card =
		showsDesignOnly || now === null
			? designCard(network, device)
			: deviceCard(network, device, {
					scene: now,
					resetsDueMs: new Map(resetDueMs === null ? [] : [[device.id, resetDueMs]]),
					// Only a countdown reads the time, so that a still picture is not redrawn.
					nowMs: resetDueMs === null ? 0 : shownSecond.value * 1000,
				});
	const box = {...at, x: 0, y: 0};
	const area = textArea(box);
	const charactersMax = Math.floor((area.width - NAME_MARGIN - ICON.room) / NAME_CHARACTER_WIDTH);
	const name = shortNames([...plan.devices.keys()], charactersMax)(device.id);
	return (
		<g
			transform={`translate(${px(at.x)} ${px(at.y)})`}
			class={`device ${device.kind} ${card.tone} ${isSelected(device) ? 'chosen' : ''}`}
		>
			<g
				aria-label={card.name}
				aria-description={
					card.resetInMs === null
						? usersText(at)
						: `its watchdog resets it in ${Math.ceil(card.resetInMs / 1000)} s`
				}
				{...buttonProps(() => select({kind: device.kind, id: device.id}))}
			>
				<Shapes of={outlineShapes(box, 8)} />
				<Label area={area} icon={at.icon} name={name} card={card} scale={scale} />
			</g>
			{/* A button's name has to contain all its visible text, so the users stand outside it. */}
			<g aria-hidden="true" pointer-events="none">
				<Shapes of={usersShapes(box)} />
			</g>
			{card.resetInMs !== null && <Countdown leftMs={card.resetInMs} width={at.width} />}
		</g>
	);
}

type LabelProps = {
	readonly area: ReturnType<typeof textArea>;
	readonly icon: Icon;
	readonly name: string;
	readonly card: NodeCard;
	readonly scale: number;
};

function Label({area: {x, y, width}, icon, name, card, scale}: LabelProps) {
	const shownScale = scale * zoom.value;
	const hasDetail = shownScale >= DETAIL_SCALE_MIN;
	const isCounting = card.resetInMs !== null;
	const roomPx = width - (isCounting ? 50 : 14);
	const nameEm = name.length * LETTER_WIDTH_EM;
	const fittingPx = (roomPx - (hasDetail ? ICON.room : 0)) / nameEm;
	const largestPx = hasDetail ? NAME_PX.besideState : NAME_PX.alone;
	const namePx = Math.max(
		NAME_PX.usual,
		Math.min(NAME_PX.usual / shownScale, fittingPx, largestPx),
	);
	// In a small picture and beside a countdown, the icon gives way to the name.
	const hasIcon = (hasDetail && !isCounting) || nameEm * namePx + ICON.room <= roomPx;
	return (
		<>
			{hasIcon && <Shapes of={[iconShape(icon, {x: x + 9, y: y + (hasDetail ? 8 : 16)})]} />}
			<text
				class="name"
				x={x + 10 + (hasIcon ? ICON.room : 0)}
				y={y + (hasDetail ? 21 : 33)}
				style={{fontSize: `${px(namePx)}px`}}
			>
				{name}
			</text>{' '}
			{hasDetail && (
				<text class={width < 150 ? 'word small' : 'word'} x={x + 10} y={y + 38}>
					{shortenWord(card.word, Math.floor((width - 14) / 5.4))}
				</text>
			)}
		</>
	);
}

/** The count of members, which follows a comma, gives way first. */
const shortenWord = (word: string, charactersMax: number): string =>
	shortenLabel(word.length > charactersMax ? word.replace(/, .*/, '') : word, charactersMax);

/** Draws the time left until a reset. Screen readers skip it, because the button's description says the same in words. */
function Countdown({leftMs, width}: {readonly leftMs: number; readonly width: number}) {
	const share = Math.min(1, leftMs / FULL_COUNTDOWN_MS);
	return (
		<g class="countdown" aria-hidden="true">
			<rect x={10} y={44} height={3} width={(width - 24) * share} />
			<text x={width - 12} y={21} text-anchor="end">
				{Math.ceil(leftMs / 1000)} s
			</text>
		</g>
	);
}
