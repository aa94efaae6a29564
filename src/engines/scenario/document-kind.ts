/** Designs and scenarios are both YAML with a `schemaVersion`; their keys tell them apart. */
import {ifRefused} from '../../core/errors.ts';
import {isMapping} from '../../core/ranges.ts';
import {readYaml} from '../../core/yaml.ts';

/** Returns the kind of a document, or `null` if it is neither kind or not valid YAML. */
export function documentKind(text: string): 'design' | 'scenario' | null {
	try {
		const {value} = readYaml(text, '');
		const has = (key: string): boolean => isMapping(value) && Object.hasOwn(value, key);
		return has('servers') ? 'design' : has('steps') ? 'scenario' : null;
	} catch (error) {
		return ifRefused(null)(error);
	}
}
