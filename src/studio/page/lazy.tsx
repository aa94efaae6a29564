/** A component that is not part of the first view. It is fetched right after that, and shows nothing until it is there. */
import {signal} from '@preact/signals';
import {type FunctionComponent, h} from 'preact';

export function lazy<Props extends object>(
	load: () => Promise<FunctionComponent<Props>>,
): FunctionComponent<Props> {
	const loaded = signal<FunctionComponent<Props> | null>(null);
	setTimeout(() => {
		void load().then(component => {
			loaded.value = component;
		});
	});
	return props => loaded.value && h(loaded.value, props);
}
