/** The flags by which `import` and `audit` read a cluster through Proxmox VE's API. */
import type {Program} from '../exiting-command.ts';

/** The token is not a flag, because other users of a machine can see its command lines. */
export const TOKEN_VARIABLE = 'PVE_API_TOKEN';

export type ApiFlags = {
	readonly api?: string;
	readonly tokenFile?: string;
	readonly fingerprint?: string;
};

export const withApiOptions = (command: Program): Program =>
	command
		.option('--api <url>', 'read through the Proxmox VE API, such as https://pve1:8006')
		.option(
			'--token-file <file>',
			`with --api: a file with the token (default: $${TOKEN_VARIABLE})`,
		)
		.option('--fingerprint <sha256>', 'with --api: trust the certificate with this fingerprint');

export const NAME_A_SOURCE = 'Name a file, a folder, or a node with `--api` or `--ssh`.';

export const FILES_TO_READ = '`pvereport` output, configuration files, or folders of them';
