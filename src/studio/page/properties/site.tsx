/** The site of a server or a switch, and where that site is. */
import {formatWrittenPlace} from '../../../model/network/places/read-place.ts';
import type {StudioEdit} from '../../edit/edit.types.ts';
import type {DrawnDesign} from '../store.ts';
import {setOne, TextField} from './fields.tsx';

type Props = Pick<DrawnDesign, 'spec' | 'network'> & {readonly id: string};

/** Entering a site that the design does not have adds it. Nothing is shown for a device that is neither a server nor a switch. */
export function SiteFields({spec, network, id}: Props) {
	const section = (['servers', 'switches'] as const).find(key =>
		Object.hasOwn(spec[key] ?? {}, id),
	);
	if (section === undefined) {
		return null;
	}
	const toEdit = (site: string): StudioEdit => ({
		kind: 'set',
		settings: [
			{path: [section, id, 'site'], value: site === '' ? undefined : site},
			...(site === '' || Object.hasOwn(spec.sites ?? {}, site)
				? []
				: [{path: ['sites', site], value: {}}]),
		],
	});
	const site = spec[section]?.[id]?.site;
	return (
		<>
			<TextField title="Site or room" placeholder="none" value={site ?? ''} toEdit={toEdit} />
			{site !== undefined && <Place spec={spec} network={network} id={site} />}
		</>
	);
}

/** The place of the site `id`. A name may fit several towns, so the one that was taken is shown. */
function Place({spec, network, id}: Props) {
	const place = formatWrittenPlace(spec.sites?.[id]?.place ?? '');
	const taken = network.sites.find(site => site.id === id)?.location?.title ?? place;
	return (
		<>
			<TextField
				title={`Place of ${id}`}
				placeholder="town, fsn1, coordinates or 15 km"
				value={place}
				toEdit={setOne(['sites', id, 'place'])}
			/>
			{taken !== place && place !== '' && <p class="hint">Taken as {taken}.</p>}
		</>
	);
}
