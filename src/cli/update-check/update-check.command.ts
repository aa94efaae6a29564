/** `ringproof update-check`: whether there is a newer version. No other command asks for it. */
import type {CliCommand} from '../command.types.ts';

const EXAMPLES = `
Asks the npm registry, and sends nothing but the package's name. No other command does so by itself.

Examples with access to the internet:
  ringproof update-check
  ringproof update-check --registry https://npm.example.org

Exit codes: 0 this is the newest version · 1 there is a newer one · 69 the registry does not answer`;

export const updateCheckCommand: CliCommand = (program, terminal) => {
	program
		.command('update-check')
		.description('ask the npm registry whether there is a newer version')
		.option(
			'--registry <address>',
			'npm registry to ask',
			process.env['npm_config_registry'] ?? 'https://registry.npmjs.org',
		)
		.addHelpText('after', EXAMPLES)
		.run(async ({registry}: {readonly registry: string}) => {
			const {checkUpdate} = await import('./check-update.ts');
			return checkUpdate(registry, terminal);
		});
};
