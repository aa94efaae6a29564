/** The introduction that is shown until there is a story. It says what the picture shows and what to try first. */
import {failureKind, nameInId} from '../../model/network/failure-ids.ts';
import {listStepsOfFailure} from '../play/failure-modes.ts';
import {changeFaults} from './visitor-actions.ts';
import {latestForecast, stage} from './store.ts';
import {assessment} from './verdict/judging.ts';
import {Button} from './button.tsx';

/** The most failures to suggest. The picture offers many, so only the most instructive are listed. */
const SUGGESTIONS_MAX = 3;

export function Invitation() {
	const network = stage.value?.network;
	if (network === undefined) {
		return null;
	}
	return (
		<div class="invitation">
			{assessment.value?.result.verdict === 'not-ready' && (
				<p>
					The picture shows the cluster as it is now. The verdict <em>Not ready</em> also covers
					load and failures, and <em>Findings</em> gives the reasons.
				</p>
			)}
			<p>Click a node, a switch, a cable or a tunnel, and choose how it fails.</p>
			{network.cluster !== null && (
				<p>
					The moving dot is corosync’s token. Nodes that reach more than half of the votes are{' '}
					<em>quorate</em> and keep working.
				</p>
			)}
			<h3>Try this</h3>
			<ul>
				{listSuggestions().map(({id, title}) => (
					<li key={id}>
						<Button onClick={() => changeFaults({begun: listStepsOfFailure(network, id)})}>
							{title}
						</Button>
					</li>
				))}
			</ul>
		</div>
	);
}

type Suggestion = {readonly id: string; readonly title: string};

/** The kinds of failure to suggest, the most telling first, each with its verb. */
const VERBS: Readonly<Record<string, string>> = {
	server: 'Power off',
	switch: 'Power off',
	cable: 'Cut the cable',
	uplink: 'Cut the uplink',
	provider: 'Take down the network',
};

/** The first failure of each kind. */
function listSuggestions(): readonly Suggestion[] {
	const rows = latestForecast.value?.result.consequences ?? [];
	const tries = Object.entries(VERBS).flatMap(([kind, verb]): readonly Suggestion[] => {
		const row = rows.find(candidate => failureKind(candidate) === kind);
		return row === undefined ? [] : [{id: row.id, title: `${verb} ${nameInId(row)}`}];
	});
	return tries.slice(0, SUGGESTIONS_MAX);
}
