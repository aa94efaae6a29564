/** The options of `audit`, as commander hands them over. */
import type {NodeFlags} from '../collect/collect.ts';

export type AuditFlags = NodeFlags & {
	readonly json?: boolean;
	readonly measure?: boolean;
	readonly load?: boolean;
	readonly output?: string;
	readonly force?: boolean;
	readonly writeDesign?: string;
};
