/** The form in which names of places are compared: without case, accents, spaces and punctuation. */

/** Letters that Unicode does not split into a plain letter and an accent. */
const PLAIN_LETTERS: Readonly<Record<string, string>> = {
	ß: 'ss',
	æ: 'ae',
	œ: 'oe',
	ø: 'o',
	ł: 'l',
	đ: 'd',
	ð: 'd',
	ħ: 'h',
	ı: 'i',
	þ: 'th',
};

export function placeNameKey(name: string): string {
	return name
		.toLowerCase()
		.normalize('NFKD')
		.replaceAll(/\p{M}/gu, '')
		.replaceAll(/[ßæœøłđðħıþ]/g, letter => PLAIN_LETTERS[letter] ?? letter)
		.replaceAll(/\b(?:saint|sankt)(e?)\b/g, 'st$1')
		.replaceAll(/[^\p{L}\p{N}]/gu, '');
}
