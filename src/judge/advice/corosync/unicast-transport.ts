import type {Change} from '../_change.ts';
import {toUnicast} from './_unicast.ts';

export const unicastTransport: Change = {id: 'unicast-transport', propose: toUnicast};
