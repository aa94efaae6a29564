/** Every command, under the heading and in the order in which the help lists it. */
import type {CliCommand} from './command.types.ts';
import {adviseCommand} from './advise/advise.command.ts';
import {auditCommand} from './audit/audit.command.ts';
import {checkCommand} from './check/check.command.ts';
import {compareCommand} from './compare/compare.command.ts';
import {completionCommand} from './completion/completion.command.ts';
import {doctorCommand} from './setup/doctor.command.ts';
import {downCommand} from './labs/down.command.ts';
import {execCommand} from './labs/exec.command.ts';
import {explainCommand} from './explain/explain.command.ts';
import {exploreCommand} from './explore/explore.command.ts';
import {exportCommand} from './export/export.command.ts';
import {faultsCommand} from './labs/faults.command.ts';
import {healCommand} from './labs/heal.command.ts';
import {importCommand} from './import/import.command.ts';
import {initCommand} from './init/init.command.ts';
import {injectCommand} from './labs/inject.command.ts';
import {logsCommand} from './labs/logs.command.ts';
import {mergeCommand} from './explore/merge.command.ts';
import {pingCommand} from './ping/ping.command.ts';
import {planCommand} from './plan/plan.command.ts';
import {proveCommand} from './prove/prove.command.ts';
import {psCommand} from './labs/ps.command.ts';
import {recheckCommand} from './recheck/recheck.command.ts';
import {reportCommand} from './report/report.command.ts';
import {schemaCommand} from './schema/schema.command.ts';
import {setupCommand} from './setup/setup.command.ts';
import {studioCommand} from './studio/studio.command.ts';
import {upCommand} from './labs/up.command.ts';
import {updateCheckCommand} from './update-check/update-check.command.ts';
import {watchCommand} from './watch/watch.command.ts';
import {whatIfCommand} from './what-if/what-if.command.ts';

export const COMMAND_GROUPS: Readonly<Record<string, readonly CliCommand[]>> = {
	'Test a design': [
		initCommand,
		checkCommand,
		proveCommand,
		whatIfCommand,
		adviseCommand,
		studioCommand,
	],
	'Choose hardware and build the cluster': [
		compareCommand,
		exploreCommand,
		pingCommand,
		exportCommand,
	],
	'Look after a running cluster': [importCommand, auditCommand, planCommand, explainCommand],
	'Set up a live lab and work in it': [
		setupCommand,
		doctorCommand,
		upCommand,
		watchCommand,
		psCommand,
		execCommand,
		injectCommand,
		faultsCommand,
		healCommand,
		logsCommand,
		downCommand,
	],
	'Work with saved runs': [reportCommand, recheckCommand, mergeCommand],
	Other: [schemaCommand, completionCommand, updateCheckCommand],
};
