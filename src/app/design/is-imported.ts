import type {Design} from './design.ts';

/** Whether `import` wrote the design. Its servers were then inferred from files, and not described by somebody who knows them. */
export const isImported = ({text, network}: Design): boolean =>
	network.unconfirmed.length > 0 ||
	/^# (Imported from|Checksum of the unedited import)/m.test(text);
