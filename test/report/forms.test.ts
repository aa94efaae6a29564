/** The forms are few, so that a person can read them all. `reports/forms.txt` has them, and test/docs/generated.test.ts holds that file fresh. */
import test from 'ava';
import {formsPage} from '../../scripts/docs/forms-page.ts';
import {FORMS} from '../../src/outcome/words/forms.ts';

const FORMS_MAX = 50;

/** Five minutes of reading. */
const WORDS_MAX = 1250;

test('there are at most 50 forms, and each is printed with a whole example', t => {
	const page = formsPage();
	const names = Object.keys(FORMS);
	t.true(names.length <= FORMS_MAX);
	t.deepEqual(
		names.filter(name => !new RegExp(`^  ${name} +\\S`, 'm').test(page)),
		[],
	);
	t.notRegex(page, /undefined|null|NaN|\[object/);
	t.true(page.split(/\s+/).length <= WORDS_MAX);
});
