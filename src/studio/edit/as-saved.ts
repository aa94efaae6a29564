/** Gives a design the file name under which the studio saves it, so that the commands in a result name that file. */
import type {Design} from '../../app/design/design.ts';
import {memoize} from '../../core/memoize.ts';
import type {Network} from '../../model/network/network.types.ts';

export const asSaved = ({text, network}: Design): Design => ({
	file: fileOf(network),
	text,
	network: renamed(network),
});

const fileOf = ({name}: Network): string => `${name}.yaml`;

/** This is memoized, because a repair is looked up by the very network object that was forecast. */
const renamed = memoize((network: Network): Network => ({...network, file: fileOf(network)}));
