/** `ringproof init`: creates a first design from a few answers, with its verdict. */
import {InvalidArgumentError, Option} from 'commander';
import {parseSizeBytes} from '../../core/units.ts';
import {
	flagOf,
	GUEST_SIZE,
	GUESTS_MAX,
	isBackupInterval,
	isLimit,
	isNetworkRate,
	isTitle,
	NODES,
	PART_QUESTIONS,
	PLACE_FORMS,
	QUESTIONS,
	RISKS,
	THIRD_MACHINE_QUESTION,
	TITLE_RULE,
	TOGETHER,
	VPN_QUESTION,
	YES_OR_NO,
} from '../../model/draft/answers.types.ts';
import {GALLERY} from '../../model/draft/gallery.ts';
import {PORT_FORMS, readPorts} from '../../model/draft/ports.ts';
import type {InitFlags} from './init-design.ts';
import {spelledInterval, spelledRate} from './init-replies.ts';
import type {CliCommand} from '../command.types.ts';
import type {Program} from '../exiting-command.ts';
import {upTo} from '../options/counts.ts';

const EXAMPLES = `
Without options it asks about the nodes, their ports, the storage, what may fail and the guests, or lets you pick a design of the gallery. What else you do not give is assumed, and listed in the design.
It writes a commented design, breaks it in the simulator, and says whether it holds.
Unless you give their size, the nodes are sized for the guests with one node down. The report goes to reports/runs beside the design.
For a cluster that runs already, \`ringproof import\` writes the design.

Examples:
  ringproof init
  ringproof init --nodes 3 --where room --network redundant --storage ceph --purpose company-ha
  ringproof init --nodes 3 --network redundant --storage san --firewall one --power two --purpose company-ha --yes
  ringproof init --storage zfs --ports 2x2.5G --node-memory 32GiB --purpose home-ha --yes
  ringproof init --nodes 4 --where sites --places Munich "Cambridge, UK" --yes
  ringproof init --where rented --hoster hetzner hetzner ovh --places fsn1 fsn1 lim1 --vpn tinc --yes
  ringproof init --like two-nodes-and-a-pi

Examples with your own files:
  ringproof init --nodes 4 --guest-list RVTools_export_all.xlsx --network redundant --storage san --purpose company-ha --yes

Exit codes: those of \`ringproof prove\` · 64 usage`;

/** Reads an option's text, after `spelled` has put it into its usual form. */
function textOption(
	isValid: (text: string) => boolean,
	wanted: string,
	spelled = (text: string): string => text,
) {
	return (given: string): string => {
		const text = spelled(given);
		if (!isValid(text)) {
			throw new InvalidArgumentError(`Give ${wanted}.`);
		}
		return text;
	};
}

const size = textOption(
	text => (parseSizeBytes(text) ?? 0) > 0,
	'a size with its unit, such as 8GiB',
);
const ports = textOption(text => readPorts(text) !== null, PORT_FORMS);
const speed = textOption(
	isNetworkRate,
	'a speed from 100Mbit to 800Gbit with its unit, such as 10Gbit',
	spelledRate,
);
const interval = textOption(
	isBackupInterval,
	'a duration of at least 1min with its unit, such as 1d',
	spelledInterval,
);
const title = textOption(isTitle, TITLE_RULE);
const limit = textOption(isLimit, 'a rate of at least 10kbit with its unit, such as 500Mbit');

export const initCommand: CliCommand = (program, terminal) => {
	const command = program
		.command('init')
		.description('create a first design from a few answers, and check it')
		.addOption(new Option('--like <design>', 'start from a design of the gallery').choices(GALLERY))
		.option(
			'--nodes <count>',
			`number of nodes (${NODES.min} to ${NODES.max})`,
			upTo(NODES.max, NODES.min),
		);
	for (const [name, {text, choices}] of Object.entries({...QUESTIONS, ...PART_QUESTIONS})) {
		const words = Object.keys(choices);
		command.addOption(
			name === 'hoster'
				? new Option(
						'--hoster <name...>',
						`the hoster of all nodes, or of each: ${words.join(', ')} or any other; a tunnel joins several`,
					)
				: new Option(
						`${flagOf(name)} <${name in QUESTIONS ? name : 'answer'}>`,
						decapitalised(text),
					).choices(words),
		);
	}
	command
		.addOption(
			new Option('--vpn <tunnel>', 'put corosync of rented nodes or two sites on a tunnel').choices(
				Object.keys(VPN_QUESTION.choices),
			),
		)
		.option(
			'--places <place...>',
			`where the two sites or the rented nodes are, each ${PLACE_FORMS}; \`${TOGETHER}\` for one data centre; ` +
				'for two rooms, the length of their cables, such as 300m',
		)
		.option('--ports <ports>', `network ports of a node: ${PORT_FORMS} (default: a guess)`, ports)
		.option(
			'--rate <speed>',
			'speed of the network for guests and storage, or of a mesh (default: a guess)',
			speed,
		)
		.addOption(
			new Option('--third-machine <answer>', decapitalised(THIRD_MACHINE_QUESTION)).choices(
				YES_OR_NO,
			),
		);
	withSizeOptions(command)
		.option('--backup-every <duration>', 'add a backup server, with a job this often', interval)
		.option('--migration-limit <rate>', 'bandwidth limit of a live migration', limit)
		.addOption(
			new Option(
				'--accept <risk...>',
				'accept the failure of the one firewall, line or UPS, or round trips of up to 5 ms',
			).choices(Object.keys(RISKS)),
		)
		.option('--title <text>', 'heading of the design’s reports', title)
		.option(
			'-y, --yes',
			'use the default for every question not answered by an option; this accepts no risk',
		)
		.option('-o, --output <file>', 'output file', 'cluster.yaml')
		.addHelpText('after', EXAMPLES)
		.run(async (flags: InitFlags) => {
			const {initDesign} = await import('./init-design.ts');
			return initDesign(flags, terminal);
		});
};

const withSizeOptions = (command: Program): Program =>
	command
		.option('--node-cores <count>', 'cores of a node that you own', upTo(4096, 1))
		.option('--node-memory <size>', 'memory of a node that you own', size)
		.option('--node-disk <size>', 'disk space for guests in a node that you own', size)
		.option(
			'--guest-list <file>',
			'the real guests: an export of RVTools, the output of pvesh, or any table with a name and memory',
		)
		.option('--cluster <name...>', 'which clusters of the guest list to take, or `all`')
		.option('--guests <count>', 'number of guests (default: one on each node)', upTo(GUESTS_MAX, 1))
		.option(
			'--guest-cores <count>',
			`cores of a guest (default: ${GUEST_SIZE.guestCores})`,
			upTo(256, 1),
		)
		.option(
			'--guest-memory <size>',
			`memory of a guest (default: ${GUEST_SIZE.guestMemory}, or what fits)`,
			size,
		)
		.option(
			'--guest-disk <size>',
			`disk of a guest (default: ${GUEST_SIZE.guestDisk}, or what fits)`,
			size,
		);

const decapitalised = (text: string): string =>
	`${text.charAt(0).toLowerCase()}${text.slice(1).replace(/\?$/, '')}`;
