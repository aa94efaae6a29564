/** `iscsiadm -m session` and multipath.conf(5): the paths to a SAN, and what happens when they fail. */
import {hostWithoutPort} from '../addresses.ts';
import type {Excerpt, Format, ClusterSetting, Option} from '../facts.types.ts';
import {factsIn, hasLines, optionOfLine, writtenLines} from './_lines.ts';

/** `tcp: [1] 10.0.0.50:3260,1 iqn.2024-01.org.example:array (non-flash)` */
const SESSION = /^\w+: \[\d+\] (\S+),\d+ (\S+)/;

export const iscsiSessions: Format = {
	name: 'iscsiadm -m session',
	command: /^iscsiadm (-m|--mode) session$/,
	isLike: hasLines(SESSION),
	keys: null,
	read: excerpt => ({
		portals: factsIn(writtenLines(excerpt), SESSION, (portal, target) => ({
			host: hostWithoutPort(portal),
			target,
		})),
	}),
};

const TIMERS = ['no_path_retry', 'polling_interval', 'fast_io_fail_tmo'] as const;

export const multipathConfFormat: Format = {
	name: 'multipath.conf',
	command: /^cat (\S*\/)?multipath(\/conf\.d\/[^/]+|-overrides)?\.conf$/,
	isLike: hasLines(/^\s*(no_path_retry|path_grouping_policy|user_friendly_names)\s/),
	keys: {
		of: optionsIn,
		used: 'no_path_retry=(queue|fail|[0-9]+) (polling_interval|fast_io_fail_tmo)=[1-9][0-9]{0,4} features',
		// They choose and name devices, rank paths and balance the load.
		irrelevant: `wwid alias alias_prefix vendor product product_blacklist revision devnode property protocol find_multipaths* user_friendly_names
			uid_attr* getuid_callout *_file multipath_dir udev_dir path_(grouping_policy|selector|checker) prio* detect_* hardware_handler retain_attached_hw_handler
			failback rr_* max_(fds|sectors_kb) dev_loss_tmo flush_on_last_del queue_without_daemon skip_kpartx auto_resize recheck_wwid enable_foreign verbosity`,
	},
	read: excerpt => ({
		settings: optionsIn(excerpt).flatMap((option): readonly ClusterSetting[] =>
			option.key === 'features' && option.value.includes('queue_if_no_path')
				? [{...option, key: 'no_path_retry', value: 'queue', section: 'features'}]
				: TIMERS.filter(key => key === option.key).map(key => ({...option, key})),
		),
	}),
};

function optionsIn(excerpt: Excerpt): readonly (Option & {readonly section: string})[] {
	let section = 'defaults';
	return writtenLines(excerpt).flatMap(({text, from}) =>
		text
			.replaceAll(/"|[#!].*/g, '')
			.split(/[{}]/)
			.flatMap(part => {
				const option = optionOfLine({text: part, from});
				if (/^(multipaths|overrides|devices|defaults)$/.test(option.key)) section = option.key;
				return option.value === '' ? [] : {...option, section};
			}),
	);
}
