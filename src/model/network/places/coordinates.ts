/** Reads coordinates as people write them: `50.48, 12.34`, `50,48; 12,34`, `33.87 S 151.21 E` or `50°28'40"N 12°22'16"E`. */
import type {PlaceReading} from './place.types.ts';

const LATITUDE_MAX = 90;
const LONGITUDE_MAX = 180;
const SIXTY = 60;

const NUMBER = String.raw`\d+(?:\.\d+)?`;
const ANGLE = String.raw`([-+]?${NUMBER})(?: ?°(?: ?(${NUMBER}) ?'(?: ?(${NUMBER}) ?")?)?)?`;

/** Both angles have their hemisphere in the same position, or neither has one. Each form captures five groups for an angle. */
const FORMS = [
	`^()${ANGLE}() ?[,;/ ] ?()${ANGLE}()$`,
	`^()${ANGLE} ?([NSEW]) ?[,;/]? ?()${ANGLE} ?([NSEW])$`,
	`^([NSEW]) ?${ANGLE}() ?[,;/]? ?([NSEW]) ?${ANGLE}()$`,
].map(form => new RegExp(form));

const GROUPS_OF_ANGLE = 5;

type Angle = {
	readonly degrees: number;
	/** `N`, `S`, `E` or `W`, or empty. */
	readonly hemisphere: string;
	/** Whether it is given in whole degrees, which leave about 100 km open. */
	readonly isRough: boolean;
};

/** Returns `null` if the text is not meant as coordinates. */
export function readCoordinates(place: string): PlaceReading | null {
	const text = plain(place);
	// A text without a digit, with other letters than those of the compass, or with two of those in a row is left to be read as a name.
	if (!/\d/.test(text) || /[^\d\s.,;/+°'"NSEWO-]|[NSEWO]{2}/.test(text)) {
		return null;
	}
	if (/^[-+]?\d+,\d+$/.test(text)) {
		return {
			mistake: {
				code: 'wrong-coordinates',
				message: `The comma in \`${place}\` may be a decimal comma, or separate two angles.`,
				remedy: 'Write both angles in one pair of quotes, such as `"50,48; 12,34"` or `"50, 12"`.',
			},
		};
	}
	const groups = FORMS.map(form => form.exec(text)).find(match => match !== null) ?? [];
	const first = angleOf(groups.slice(1));
	const second = angleOf(groups.slice(1 + GROUPS_OF_ANGLE));
	const [latitude, longitude] = isLongitude(first) ? [second, first] : [first, second];
	const areTwoAxes = !isLongitude(latitude) && isLongitude(longitude) === (first.hemisphere !== '');
	// An angle that could not be read is NaN, and so is not within its limit either.
	const isOnEarth =
		Math.abs(latitude.degrees) <= LATITUDE_MAX && Math.abs(longitude.degrees) <= LONGITUDE_MAX;
	if (!areTwoAxes || !isOnEarth) {
		return {
			mistake: {
				code: 'wrong-coordinates',
				message: `\`${place}\` is not a latitude (-90 to 90) followed by a longitude (-180 to 180).`,
				remedy: 'Write both in quotes, such as `"50.48, 12.34"` or `"33.87 S, 151.21 E"`.',
			},
		};
	}
	return {
		location: {
			title: place.trim(),
			name: `“${place.trim()}”`,
			latitude: latitude.degrees,
			longitude: longitude.degrees,
			isExact: !(latitude.isRough && longitude.isRough),
		},
	};
}

/** Replaces typographic and full-width signs and decimal commas. Drops invisible marks, quotes, brackets and the scheme `geo:` (RFC 5870). */
function plain(place: string): string {
	const text = place
		.toUpperCase()
		.replace(/^["'“„‘](.*)["'”“’]$/, '$1')
		.replace(/^\s*GEO:/, '')
		.replaceAll(/[()[\]]/g, '')
		.replaceAll(/[−–‐‑]/g, '-')
		.replaceAll(/[º˚]/g, '°')
		.replaceAll(/[′’]/g, "'")
		.replaceAll(/[″”]|''/g, '"')
		.normalize('NFKC')
		.replaceAll(/\p{Cf}/gu, '')
		.replaceAll(/\s+/g, ' ')
		.trim();
	// The only comma of `50,12` stays, because it is ambiguous.
	const hasDecimalCommas = !text.includes('.') && !/^[-+]?\d+,\d+$/.test(text);
	return hasDecimalCommas ? text.replaceAll(/(?<=\d),(?=\d)/g, '.') : text;
}

function angleOf([before = '', degrees = 'NaN', minutes, seconds, after = '']: readonly (
	| string
	| undefined
)[]): Angle {
	const hemisphere = before + after;
	const size = Math.abs(Number(degrees)) + fractionOf(Number(minutes ?? 0), Number(seconds ?? 0));
	const hasMinus = degrees.startsWith('-');
	const isContradictory = hasMinus && /[NE]/.test(hemisphere);
	const sign = hasMinus || /[SW]/.test(hemisphere) ? -1 : 1;
	return {
		degrees: isContradictory ? Number.NaN : sign * size,
		hemisphere,
		isRough: !degrees.includes('.') && minutes === undefined,
	};
}

const fractionOf = (minutes: number, seconds: number): number =>
	minutes < SIXTY && seconds < SIXTY ? (minutes + seconds / SIXTY) / SIXTY : Number.NaN;

const isLongitude = ({hemisphere}: Angle): boolean => /[EW]/.test(hemisphere);
