import type {Design} from './design.ts';

/** Whether `import` wrote the design, so that its servers are not the word of somebody who knows them. */
export const isImported = ({text, network}: Design): boolean =>
	network.unconfirmed.length > 0 ||
	/^# (Imported from|Checksum of the unedited import)/m.test(text);
