/** The runbook's steps in order. Each file here writes one, or none where the design has no use for it. */
import type {ExportContext, SetupStep} from '../export.types.ts';
import {storageSteps} from '../storage/index.ts';
import {auditStep} from './audit.ts';
import {backupStep} from './backup.ts';
import {clusterStep} from './cluster.ts';
import {corosyncSettingsStep} from './corosync-settings.ts';
import {firewallStep} from './firewall.ts';
import {guestsStep} from './create-guests.ts';
import {haManagerStep} from './ha-manager.ts';
import {migrationStep} from './migration.ts';
import {networkStep} from './network.ts';
import {fencingStep, placementStep} from './pacemaker.ts';
import {pathsStep} from './paths.ts';
import {powerStep} from './power.ts';
import {prepareStep} from './prepare.ts';
import {qdeviceStep} from './qdevice.ts';
import {rebootStep} from './reboot.ts';
import {routingStep} from './routing.ts';
import {switchesStep} from './switches.ts';
import {tunnelsStep} from './tunnels.ts';
import {virtualIpsStep} from './virtual-ips.ts';
import {witnessStep} from './witness.ts';

export function listSetupSteps(context: ExportContext): readonly SetupStep[] {
	const storage = storageSteps(context);
	const steps = [
		powerStep(context),
		switchesStep(context),
		networkStep(context),
		routingStep(context),
		tunnelsStep(context),
		virtualIpsStep(context),
		pathsStep(context),
		firewallStep(context),
		clusterStep(context),
		witnessStep(context),
		qdeviceStep(context),
		corosyncSettingsStep(context),
		migrationStep(context),
		...storage.beforeGuests,
		fencingStep(context),
		guestsStep(context),
		...storage.afterGuests,
		haManagerStep(context),
		placementStep(context),
		backupStep(context),
		rebootStep(context),
		auditStep(context),
	].filter(step => step !== null);
	return [prepareStep(context, steps), ...steps];
}
