/** Which version this is, as the package's manifest says. */
import {ownText} from '../core/files/own.ts';

type Manifest = {readonly version: string; readonly engines: {readonly node: string}};

export const readManifest = async (): Promise<Manifest> =>
	JSON.parse(await ownText('package.json')) as Manifest;

export const toolVersion = async (): Promise<string> => (await readManifest()).version;

/** Compares versions such as `0.9.0` and `0.13.0` by their numbers. */
export const isOlder = (version: string, other: string): boolean =>
	version.localeCompare(other, 'en', {numeric: true}) < 0;
