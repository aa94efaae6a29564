/** Every command, in the order in which the help lists them. */
import type {CliCommand} from './_command.types.ts';
import {advise} from './advise.ts';
import {audit} from './audit.ts';
import {check} from './check.ts';
import {compare} from './compare.ts';
import {completion} from './completion.ts';
import {doctor} from './doctor.ts';
import {down} from './down.ts';
import {exec} from './exec.ts';
import {explain} from './explain.ts';
import {explore} from './explore.ts';
import {exportCommand} from './export.ts';
import {importCommand} from './import.ts';
import {init} from './init.ts';
import {merge} from './merge.ts';
import {plan} from './plan.ts';
import {prove} from './prove.ts';
import {ps} from './ps.ts';
import {recheck} from './recheck.ts';
import {report} from './report.ts';
import {schema} from './schema.ts';
import {setup} from './setup.ts';
import {studio} from './studio.ts';
import {up} from './up.ts';
import {updateCheck} from './update-check.ts';
import {watch} from './watch.ts';

export const COMMANDS: readonly CliCommand[] = [
	init,
	prove,
	check,
	explore,
	merge,
	advise,
	explain,
	compare,
	importCommand,
	exportCommand,
	audit,
	plan,
	up,
	watch,
	studio,
	ps,
	exec,
	down,
	report,
	recheck,
	schema,
	setup,
	doctor,
	completion,
	updateCheck,
];
