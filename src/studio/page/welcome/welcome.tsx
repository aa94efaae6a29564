/** The start page, which says what Ringproof is and offers three ways to begin. */
import {useState} from 'preact/hooks';
import type {GalleryName} from '../../../model/draft/gallery.ts';
import {Brand} from '../brand.tsx';
import {OpenDialog} from '../dialogs/index.tsx';
import {incidents} from '../examples.ts';
import {Message} from '../message.tsx';
import {openFromGallery, playIncident, playSplitBrain} from '../openers.ts';
import {showsNewCluster} from '../store.ts';
import {currentWork} from '../work/history.ts';
import {leaveWelcome} from '../work/opening.ts';
import {Button} from '../button.tsx';

type Choice = {readonly label: string; readonly open: () => Promise<void>};

type WayIn = {
	readonly title: string;
	readonly about: string;
	readonly picture: string;
	/** What the picture shows, for those who cannot see it. */
	readonly shows: string;
	/** The first choice is the one in the picture. */
	readonly choices: readonly Choice[];
};

const design = (name: GalleryName, label: string): Choice => ({
	label,
	open: () => openFromGallery(name),
});

const outage = (id: string, label: string): readonly Choice[] =>
	incidents
		.filter(incident => incident.id === id)
		.map(incident => ({label, open: () => playIncident(incident)}));

/** The three cards of the start page. */
const WAYS_IN: readonly WayIn[] = [
	{
		title: 'Leaving VMware',
		about:
			'Find the single points of failure, add your prices, and get a report for whoever signs the order.',
		picture: 'designs/company-san.svg',
		shows: 'Three nodes, a SAN with two controllers and a firewall, between two switches',
		choices: [
			design('company-san', 'Keep your SAN'),
			design('company', 'Replace vSAN with Ceph'),
			design('stretched-ceph', 'Stretch Ceph over two rooms'),
		],
	},
	{
		title: 'A home lab',
		about:
			'See how few nodes are enough, why quorum needs a third vote, and what depends on your only switch.',
		picture: 'designs/two-nodes-and-a-pi.svg',
		shows: 'Two nodes and a Raspberry Pi on one switch',
		choices: [
			design('two-nodes-and-a-pi', 'Start with two nodes and a Pi'),
			design('three-mini-pcs', 'Use three mini PCs'),
			design('full-mesh-ceph', 'Run Ceph without a fast switch'),
		],
	},
	{
		title: 'Watch a real outage',
		about:
			'The simulator replays failures that their owners reported in public, and explains each step.',
		picture: 'incidents/06-swapped-nics.svg',
		shows: 'Three failed nodes and their storage on one switch',
		choices: [
			...outage('06-swapped-nics', 'One lost route resets every node'),
			...outage('01-two-node-reboot', 'A reboot freezes the other node'),
			...outage('19-backup-over-4g', 'A backup pushes a node out'),
		],
	},
];

export function Welcome() {
	const [showsOpen, showOpen] = useState(false);
	return (
		<div class="welcome">
			<header>
				<Brand />
				<nav aria-label="Site">
					{currentWork.value !== null && (
						<Button onClick={leaveWelcome}>Back to your design</Button>
					)}
					<a href="docs/index.html">Manual</a>
				</nav>
			</header>
			<main>
				<h1>Break your cluster before you buy it</h1>
				<p class="lead">
					Ringproof simulates a Proxmox VE cluster with its network and storage, and shows what
					happens to your guests when a node, a switch or a cable fails.
				</p>
				<div class="ways-in">
					{WAYS_IN.map(way => (
						<WayCard key={way.title} {...way} />
					))}
				</div>
				<div class="row">
					<Button
						onClick={() => {
							showsNewCluster.value = true;
						}}
					>
						New cluster
					</Button>
					<Button onClick={() => void openFromGallery('three-servers')}>
						Learn with three nodes
					</Button>
					<Button onClick={() => void playSplitBrain()}>See a split brain</Button>
					<Button onClick={() => showOpen(true)}>Open a file or another example</Button>
				</div>
				<p class="hint">The simulator runs in your browser. Your design is not uploaded.</p>
				<Message />
			</main>
			{showsOpen && <OpenDialog onClose={() => showOpen(false)} />}
		</div>
	);
}

function WayCard({title, about, picture, shows, choices}: WayIn) {
	return (
		<section aria-label={title}>
			<img src={picture} alt={shows} />
			<h2>{title}</h2>
			<p>{about}</p>
			{choices.map(({label, open}, index) => (
				<Button key={label} class={index === 0 ? 'primary' : 'quiet'} onClick={() => void open()}>
					{label}
				</Button>
			))}
		</section>
	);
}
