/** The runbook's steps in order. Each file here writes one, or none where the design has no use for it. An empty one is left out. */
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
import {replicationStep} from '../storage/replicated.ts';

export function listSetupSteps(context: ExportContext): readonly SetupStep[] {
	const {network} = context;
	const steps = [
		powerStep(network),
		switchesStep(network),
		networkStep(context),
		routingStep(context),
		tunnelsStep(network),
		virtualIpsStep(context),
		pathsStep(network),
		firewallStep(network),
		clusterStep(context),
		witnessStep(network),
		qdeviceStep(network),
		corosyncSettingsStep(context),
		migrationStep(network),
		...storageSteps(context),
		fencingStep(network),
		guestsStep(network),
		replicationStep(network),
		haManagerStep(network),
		placementStep(network),
		backupStep(network),
		rebootStep(network),
		auditStep(network),
	].filter(step => step !== null);
	return [prepareStep(network, steps), ...steps];
}
