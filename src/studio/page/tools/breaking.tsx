/** The faults that the selected part offers, those that are in force, and those of parts that fail together. */
import {uniqBy} from 'es-toolkit/array';
import {useEffect, useRef, useState} from 'preact/hooks';
import type {Network, Overlay} from '../../../model/network/network.types.ts';
import {
	listSharedFailureModes,
	type ClickablePart,
	type FailureMode,
	listFailureModes,
} from '../../play/failure-modes.ts';
import {listTunnelCables} from '../../play/tunnel-cables.ts';
import {describeMulticastUse} from '../../story/multicast-use.ts';
import {Button, Heading} from '../button.tsx';
import {activeFaultSteps, isReplay, scene} from '../store.ts';
import {
	changeFaults,
	chosen,
	isInForce,
	selectedIn,
	toggleFailureMode,
} from '../visitor-actions.ts';
import {Quality} from './quality.tsx';

export function Breaking({network}: {readonly network: Network}) {
	const part = selectedIn(network);
	return isReplay.value ? null : (
		<>
			{part !== null && (
				<PartFaults key={`${part.kind} ${part.id}`} part={part} network={network} />
			)}
			<InForce />
		</>
	);
}

function PartFaults({part, network}: {readonly part: ClickablePart; readonly network: Network}) {
	const box = useRef<HTMLDivElement>(null);
	useEffect(() => {
		box.current?.scrollIntoView({block: 'nearest'});
		// The keyboard would otherwise have to pass every other part of the picture.
		box.current?.querySelector<HTMLElement>('.ways button')?.focus({preventScroll: true});
	}, []);
	const ways = listFailureModes(network, part);
	const overlay = network.overlays.find(({id}) => part.kind === 'tunnel' && id === part.id);
	const deselect = (): void => {
		chosen.value = null;
	};
	return (
		<div ref={box} class="tools" role="group" aria-label={`Ways to break ${part.id}`}>
			<Heading title={part.id} label={`Deselect ${part.id}`} onLeave={deselect} />
			<Ways ways={ways} />
			{part.kind === 'cable' && <Quality cable={part.id} />}
			{overlay !== undefined && <Beneath network={network} overlay={overlay} />}
			{part.kind !== 'server' && <p class="hint">{describeMulticastUse(network)}</p>}
		</div>
	);
}

/** A tunnel is as slow as the cables that carry it. This offers the one by which it leaves each member. */
function Beneath({network, overlay}: {readonly network: Network; readonly overlay: Overlay}) {
	const exits = uniqBy(
		listTunnelCables(network, overlay).flatMap(({from, cables: [cable]}) =>
			cable === undefined ? [] : {from, cable},
		),
		({cable}) => cable,
	);
	const [cable, choose] = useState<string | undefined>(exits[0]?.cable);
	return cable === undefined ? null : (
		<>
			<label class="beneath">
				Slow it down at
				<select value={cable} onChange={({currentTarget}) => choose(currentTarget.value)}>
					{exits.map(exit => (
						<option key={exit.cable} value={exit.cable}>
							{exit.from}, on {exit.cable}
						</option>
					))}
				</select>
			</label>
			<Quality key={cable} cable={cable} />
		</>
	);
}

function InForce() {
	const faults = activeFaultSteps.value.flatMap(step => {
		const label = scene.value?.faults.get(step.id);
		return label === undefined ? [] : {step, label};
	});
	return faults.length === 0 ? null : (
		<ul class="tools in-force" aria-label="Faults in force">
			{faults.map(({step, label}) => (
				<li key={step.id}>
					{label}
					<Button
						aria-label={`End the fault: ${label}`}
						onClick={() => changeFaults({ended: [step]})}
					>
						End the fault
					</Button>
				</li>
			))}
		</ul>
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
