import {uniq} from 'es-toolkit/array';
import {counted} from '../../../core/text.ts';
import type {ScenarioRun} from '../../../engines/interface/run.types.ts';
import type {Network} from '../../../model/network/network.types.ts';
import {haManagerOf} from '../../../model/network/queries/moved-guests.ts';
import type {Check} from '../check.types.ts';
import {evidenceOf, failed, notApplicable, passed} from '../_outcome.ts';
import {runsWithGuests} from '../_simulated-guests.ts';

export const shutdownsProceed: Check = {
	id: 'shutdowns-proceed',
	titles: {
		pass: 'Nodes can be evacuated for a reboot',
		fail: 'A reboot waits for a guest that cannot leave its node',
	},
	category: 'recovery',
	source:
		'pve-ha-manager 5.2, LRM.pm: in maintenance mode and under the `migrate` shutdown policy, ' +
		'a node shuts down only after its last HA guest has left. systemd forces a shutdown after 30 minutes.',
	gate: false,
	costs: 'whole',
	judge({network, runs}) {
		const tried = runsWithGuests(runs).filter(run => emptiesNode(network, run));
		const blocked = tried.flatMap(({events}) =>
			events.flatMap(event =>
				event.kind === 'note' && event.topic === 'shutdown-blocked' ? [event] : [],
			),
		);
		const reason = blocked[0]?.text;
		const values = {blocked: blocked.length, scenarios: tried.length};
		if (reason !== undefined) {
			const guests = uniq(blocked.map(note => note.values['guests'])).join(', ');
			return failed(
				{
					reason,
					remedy:
						'Give each HA guest a second node that its rules and its disk allow, or stop it before the reboot: `ha-manager set SID --state stopped`.',
				},
				{...values, guests},
				evidenceOf(tried),
			);
		}
		return tried.length === 0
			? notApplicable(
					'No scenario shut a node down in maintenance mode or under the `migrate` policy.',
				)
			: passed(
					`The nodes were evacuated and shut down in ${counted(tried.length, 'scenario')}.`,
					values,
					evidenceOf(tried),
				);
	},
};

function emptiesNode(network: Network, {events}: ScenarioRun): boolean {
	const effects = events.flatMap(event => (event.kind === 'fault' ? event.effects : []));
	return (
		haManagerOf(network) !== 'pacemaker' &&
		effects.some(
			effect => effect.kind === 'device' && ['stop', 'reboot'].includes(effect.action),
		) &&
		(network.cluster?.haShutdownPolicy === 'migrate' ||
			effects.some(({kind}) => kind === 'maintenance'))
	);
}
