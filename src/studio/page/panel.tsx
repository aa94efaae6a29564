/** Beside the picture: events or properties, the guests, the YAML, or the findings. */
import {h} from 'preact';
import {selectedIn} from './visitor-actions.ts';
import {lazy} from './lazy.tsx';
import {Notice} from './notice.tsx';
import {showTab} from './show-tab.ts';
import {isReplay, isStacked, mode, problems, stage, type DrawnDesign, tab} from './store.ts';
import {Invitation} from './invitation.tsx';
import {lab} from './live.ts';
import {present} from './record.ts';
import {Breaking, Together} from './tools/breaking.tsx';
import {assessment} from './verdict/judging.ts';
import {openings} from './work/history.ts';
import {Yaml} from './yaml/yaml.tsx';
import {Button} from './button.tsx';

const Story = lazy(async () => (await import('./story.tsx')).Story);
const Guests = lazy(async () => (await import('./properties/guest-panel.tsx')).Guests);
const Prices = lazy(async () => (await import('./properties/prices.tsx')).Prices);
const Properties = lazy(async () => (await import('./properties/properties.tsx')).Properties);
const Findings = lazy(async () => (await import('./verdict/findings.tsx')).Findings);

export function Panel() {
	const drawn = stage.value;

	const tabs = [
		{id: 'mode', title: mode.value === 'build' ? 'Properties' : 'Events', count: 0},
		{id: 'guests', title: 'Guests', count: drawn?.network.workload.services.length ?? 0},
		{id: 'prices', title: 'Prices', count: 0},
		{id: 'yaml', title: 'YAML', count: problems.value.length},
		{
			id: 'findings',
			title: 'Findings',
			count: assessment.value?.toActOn ?? 0,
		},
	] as const;
	const shown = tab.value;
	return (
		<section class="panel" aria-label="Details">
			<div class="tabs" role="tablist">
				{tabs.map(({id, title, count}) => (
					<Button
						key={id}
						id={`tab-${id}`}
						role="tab"
						aria-selected={shown === id}
						onClick={() => showTab(id)}
					>
						{title} {count > 0 && <span class="count">{count}</span>}
					</Button>
				))}
			</div>
			<div
				key={`${shown} ${mode.value}`}
				class={`sheet ${shown}`}
				role="tabpanel"
				aria-labelledby={`tab-${shown}`}
				tabindex={0}
			>
				{shown === 'yaml' ? (
					<Yaml key={openings.value} />
				) : (
					drawn !== null && h(SHEETS[shown], {key: openings.value, ...drawn})
				)}
			</div>
		</section>
	);
}

const SHEETS = {mode: ModeSheet, guests: Guests, prices: Prices, findings: Findings};

function ModeSheet(drawn: DrawnDesign) {
	const {network} = drawn;
	const thing = selectedIn(network);
	return mode.value === 'build' ? (
		<>
			{thing === null && <Notice />}
			<Properties drawn={drawn} thing={thing} />
		</>
	) : (
		<>
			<Notice />
			{!isStacked.value && <Breaking network={network} />}
			<StoryPanel />
			<Together network={network} />
		</>
	);
}

function StoryPanel() {
	const isLive = lab.value === 'running';
	const hasLanes = (present.value?.view.lanes.length ?? 0) > 0;
	return (
		<section class="story" aria-labelledby="story-title">
			<h2 id="story-title">{isLive ? 'What the real daemons do' : 'What happens'}</h2>
			{hasLanes ? <Story /> : !isLive && !isReplay.value && <Invitation />}
		</section>
	);
}
