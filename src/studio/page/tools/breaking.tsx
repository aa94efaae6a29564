/** The buttons for further faults of the last clicked part, and for parts that fail together. */
import type {Network} from '../../../model/network/network.types.ts';
import {
	listSharedFailureModes,
	type ClickablePart,
	type FailureMode,
	listFailureModes,
} from '../../play/failure-modes.ts';
import {isInForce, toggleFailureMode} from '../visitor-actions.ts';
import {Quality} from './quality.tsx';
import {Button} from '../button.tsx';

export function Breaking({
	thing,
	network,
}: {
	readonly thing: ClickablePart;
	readonly network: Network;
}) {
	return (
		<div class="tools" role="group" aria-label={`Ways to break ${thing.id}`}>
			<h2>{thing.id}</h2>
			<Ways ways={listFailureModes(network, thing)} />
			{thing.kind === 'cable' && <Quality key={thing.id} cable={thing.id} />}
		</div>
	);
}

/** Offers the failures of sites and shared risks, which have no single part to click in the picture. */
export function Together({network}: {readonly network: Network}) {
	const ways = listSharedFailureModes(network);
	return ways.length === 0 ? null : (
		<div class="tools" role="group" aria-label="Failure together">
			<h2>Fails together</h2>
			<Ways ways={ways} />
		</div>
	);
}

function Ways({ways}: {readonly ways: readonly FailureMode[]}) {
	return (
		<div class="ways">
			{ways.map(way => (
				<Button
					key={way.title}
					aria-pressed={isInForce(way)}
					onClick={() => toggleFailureMode(way)}
				>
					{way.title}
				</Button>
			))}
		</div>
	);
}
