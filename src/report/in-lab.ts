/** The lab's own results, under the answers in the terminal and on page 1. */
import {joined} from '../core/text.ts';
import type {LabRow} from '../judge/scoring/in-lab/schema.ts';
import type {Result} from '../judge/scoring/result.types.ts';
import {facts, section} from './document/blocks.ts';
import type {SectionBlock} from './document/document.types.ts';
import {blockLines} from './document/terminal.ts';
import type {Screen} from './screen/lines.ts';

const LABELS: Readonly<Record<LabRow['id'], string>> = {
	latency: 'Round trip',
	cut: 'Cut link',
	multicast: 'Multicast',
	partition: 'Partition',
	failure: 'Failure',
};

/** The section has no content unless a lab ran the default suite. */
export const inLabSection = ({
	inLab = [],
	engine: {daemons = ['corosync']},
}: Result): SectionBlock => ({
	...section(
		`In the lab: the real ${joined(daemons)} on emulated cables`,
		facts(inLab.map(({id, text}) => ({label: LABELS[id], text}))),
	),
	id: 'in-lab',
});

export const inLabLines = (result: Result, screen: Screen): readonly string[] =>
	blockLines([inLabSection(result)], screen).flat();
