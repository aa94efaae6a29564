import type {RepairKind} from '../_change.ts';
import {proposeUnicast} from './_unicast.ts';

export const unicastTransport: RepairKind = proposeUnicast;
