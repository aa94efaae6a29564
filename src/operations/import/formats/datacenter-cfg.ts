/** datacenter.cfg(5): what the HA manager does at a shutdown, how it places guests and fences, and where migrations go. */
import type {Format} from '../facts.types.ts';
import {fileNamed, lineOptions, propertiesOf, sentencesFor, settingsFor} from './_lines.ts';

/** Of two values for one key the first counts: a limit for migrations overrides the default limit. */
const SETTINGS = [
	['shutdown_policy', /^ha:.*shutdown_policy=(\w+)/],
	['crs', /^crs:.*\bha=(\w+)/],
	['migration_network', /^migration:.*\bnetwork=([\da-f.:]+\/\d+)/i],
	['replication_network', /^replication:.*\bnetwork=([\da-f.:]+\/\d+)/i],
	['max_workers', /^max_workers: *(\d+)/],
	['migration_bwlimit', /^bwlimit:.*\bmigration=([\d.]+)/],
	['migration_bwlimit', /^bwlimit:.*\bdefault=([\d.]+)/],
] as const;

export const datacenterCfg: Format = {
	...fileNamed('datacenter.cfg', /^(ha: shutdown_policy=|crs: ha|migration: .*network=)/),
	keys: {
		of: excerpt =>
			lineOptions(excerpt).flatMap(option =>
				/^(ha|crs|migration|replication)$/.test(option.key) ? propertiesOf(option) : option,
			),
		used: `ha.shutdown_policy=(conditional|freeze|failover|migrate) crs.ha(-rebalance-on-start|-auto-rebalance*)? fencing bwlimit max_workers
			(migration|replication).network`,
		irrelevant: `(migration|replication)(.type)? migration_unsecure consent-text console description email_from http_proxy keyboard language location
			mac_prefix next-id notify registered-tags tag-style u2f user-tag-access webauthn`,
	},
	read: excerpt => ({
		settings: settingsFor(excerpt, SETTINGS),
		dropped: [
			...sentencesFor(
				excerpt,
				/^crs:.*\bha=(?!basic|static)(\w+)/,
				value =>
					`The HA manager places guests with the \`${value}\` scheduler; the design assumes \`basic\`.`,
			),
			...sentencesFor(
				excerpt,
				/^crs:.*\b(ha-rebalance-on-start|ha-auto-rebalance)=(?:1|on|yes|true)\b/i,
				value =>
					`The HA manager moves guests to balance the load (\`${value}\`); the design assumes that they stay on their nodes.`,
			),
			...sentencesFor(
				excerpt,
				/^fencing: *(hardware|both)/,
				() => 'Hardware fencing is configured; the design assumes the watchdog.',
			),
		],
	}),
};
