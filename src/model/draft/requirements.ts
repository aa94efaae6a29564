/** What the draft has to survive, and the single parts that the answers accept. */
import type {DesignSpec} from '../design/design.types.ts';
import {type Answers, hasOneSwitch} from './answers.types.ts';
import {sharesOneLine, WAN_SWITCH} from './firewalls.ts';
import type {Notes} from './import-notes.ts';
import {isHa, survivesSite} from './machines.ts';
import type {DraftWiring} from './wiring.types.ts';

type Requirements = NonNullable<DesignSpec['requirements']>;

export function requirementsOf(
	answers: Answers,
	hardware: Pick<DraftWiring, 'power'>,
): Requirements {
	const accept = acceptedBy(answers, hardware);
	return {...purposeOf(answers), ...(Object.keys(accept).length > 0 && {accept})};
}

/** Nobody has asked for 2 ms, so a draft that may miss them is held to its platform's limit, and says so. */
export function platformProfile({questions}: Notes): Requirements {
	questions.push({
		weight: 2,
		text: 'Are the 5 ms that Proxmox VE allows enough? That is assumed, because round trips may exceed 2 ms here. Delete `profile` to require 2 ms.',
		path: ['requirements', 'profile'],
	});
	return {profile: 'pve-current'};
}

function purposeOf(answers: Answers): Requirements {
	const {purpose} = answers;
	if (!survivesSite(answers)) {
		return {purpose};
	}
	if (purpose.startsWith('home')) {
		return {purpose, survive: {site: isHa(answers) ? 'restart' : 'run'}};
	}
	return {purpose: isHa(answers) ? 'two-sites-ha' : 'two-sites'};
}

function acceptedBy(
	answers: Answers,
	{power = {}}: Pick<DraftWiring, 'power'>,
): Record<string, string> {
	const {firewall} = answers;
	const [oneFirewall, oneLine] = ['We chose one firewall.', 'We chose one line to the internet.'];
	const feeds = answers.power === 'one' && !survivesSite(answers) ? Object.keys(power) : [];
	return {
		...(firewall === 'one' && {'server:fw1': oneFirewall}),
		...(firewall === 'one' && hasOneSwitch(answers) && {'cable:fw1-lan': oneFirewall}),
		...((firewall === 'one' || sharesOneLine(answers)) && {'uplink:uplink1': oneLine}),
		...(sharesOneLine(answers) && {[`switch:${WAN_SWITCH}`]: oneLine}),
		...Object.fromEntries(feeds.map(feed => [`shared-risk:${feed}`, 'We chose one UPS.'])),
	};
}
