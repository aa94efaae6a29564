/** Runs `audit` with the given flags. */
import {listed} from '../../core/text.ts';
import {audit} from '../../app/audit/audit.ts';
import {EXIT, usage} from '../../core/errors.ts';
import {stableJson} from '../../core/stable-json.ts';
import {readInput} from '../../core/files/read.ts';
import type {Comparison, Difference} from '../../operations/audit/audit.ts';
import {NAME_A_SOURCE} from '../collect/api-options.ts';
import {nothingToImport, readImported} from '../import/import-files.ts';
import type {Terminal} from '../text/terminal.ts';
import {visibleText} from '../../report/markup.ts';
import {askNodes} from '../collect/collect.ts';
import type {AuditFlags} from './flags.types.ts';

type Wanted = AuditFlags & {readonly design: string; readonly files: readonly string[]};

export async function auditDesign(wanted: Wanted, terminal: Terminal): Promise<number> {
	requireFittingFlags(wanted);
	if (wanted.measure !== true) return compareSettings(wanted, terminal);
	const {acceptHardware} = await import('./accept-hardware.ts');
	return acceptHardware(wanted.design, wanted, terminal);
}

function requireFittingFlags(wanted: Wanted): void {
	const {files, api, ssh, measure = false, load, output, writeDesign} = wanted;
	const hasFiles = files.length > 0 || api !== undefined;
	if (measure && (ssh === undefined || hasFiles)) {
		throw usage(
			'usage',
			'`--measure` runs on the nodes themselves, and takes no files and no `--api`.',
			'Name every node, as in `--ssh root@pve1 root@pve2 root@pve3`.',
		);
	}
	const ofMeasure = {'--load': load, '--output': output, '--write-design': writeDesign};
	const flag = Object.entries(ofMeasure).find(([, value]) => value !== undefined)?.[0];
	if (!measure && flag !== undefined) {
		throw usage('usage', `\`${flag}\` is part of the acceptance test.`, 'Add `--measure`.');
	}
	if (!hasFiles && ssh === undefined) {
		throw usage('usage', 'There is nothing to compare the design with.', NAME_A_SOURCE);
	}
}

async function compareSettings(wanted: Wanted, terminal: Terminal): Promise<number> {
	const {design, files, json = false} = wanted;
	const text = await readInput(design, 'design');
	const imported = [...(await readImported(files)), ...(await askNodes(wanted, terminal))];
	const audited = audit(text, imported, {file: design});
	if (audited === null) {
		throw nothingToImport(imported);
	}
	// `untold` are the parts of the design that no file describes.
	const {differences, untold, defects, unconfirmed} = audited;
	if (json) {
		terminal.out(stableJson(audited, 2));
	} else {
		terminal.out(linesOf(audited).map(visibleText).join('\n'));
		if (untold.length > 0) {
			terminal.err(`Not compared, as no file describes them: ${listed(untold, 8)}.`);
		}
	}
	if (defects.length > 0 || differences.some(({weight}) => weight === 'serious'))
		return EXIT.notReady;
	return unconfirmed.some(({isNew}) => isNew) ? EXIT.inconclusive : EXIT.ready;
}

function linesOf({differences, untold, defects, unconfirmed}: Comparison): readonly string[] {
	const found = [...defects.map(text => `✕ ${text}`), ...differences.map(lineOf)];
	const nothing =
		untold.length + unconfirmed.length === 0
			? 'The cluster matches its design.'
			: 'No difference in what could be compared.';
	return [...(found.length > 0 ? found : [nothing]), ...unconfirmed.map(({text}) => `? ${text}`)];
}

const lineOf = ({weight, what, proven, found}: Difference): string =>
	`${weight === 'serious' ? '✕' : '!'} ${what}: ${proven ?? 'nothing'} in the design, ${found ?? 'nothing'} in the cluster`;
