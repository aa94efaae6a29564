/** What somebody drops on the page or pastes into it: a design as it is, or reports and configuration of a running cluster. */
import {importFiles, type InputFile} from '../../operations/import/import.ts';

export type DroppedDesign = {readonly design: string; readonly questions: readonly string[]};

/** Returns a design file as it is, and imports any other files. Returns `null` if they yield no design. A design is validated later, when it is opened. */
export function takeFiles(files: readonly InputFile[]): DroppedDesign | null {
	const [only] = files;
	if (only !== undefined && files.length === 1 && isDesign(only.text)) {
		return {design: only.text, questions: []};
	}
	const {text, questions} = importFiles(files);
	return text === null ? null : {design: text, questions: questions.map(question => question.text)};
}

const isDesign = (text: string): boolean => /^[\s{]*"?schemaVersion"?\s*:/m.test(text);
