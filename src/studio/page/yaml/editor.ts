/** The editor for a design's text. It is loaded when somebody wants to write, so that nobody else waits for it. */
import {
	autocompletion,
	type CompletionContext,
	type CompletionResult,
} from '@codemirror/autocomplete';
import {yaml} from '@codemirror/lang-yaml';
import {type Diagnostic, setDiagnostics} from '@codemirror/lint';
import type {Text} from '@codemirror/state';
import {basicSetup, EditorView} from 'codemirror';
import schema from '../../../../topology/design.schema.json' with {type: 'json'};
import type {Problem} from '../../../core/errors.ts';
import {type Schema, suggestionsAt} from '../../schema/complete.ts';

export type Editor = {
	readonly write: (text: string) => void;
	readonly mark: (problems: readonly Problem[]) => void;
	readonly close: () => void;
};

export type EditorOptions = {
	readonly text: string;
	readonly onChange: (text: string) => void;
};

export function openEditor(place: HTMLElement, {text, onChange}: EditorOptions): Editor {
	// In a shadow root CodeMirror adopts its style sheets; elsewhere it would write them inline, which the policy refuses.
	const root = place.shadowRoot ?? place.attachShadow({mode: 'open'});
	let isSetByPage = false;
	const view = new EditorView({
		doc: text,
		root,
		parent: root,
		extensions: [
			basicSetup,
			yaml(),
			EditorView.lineWrapping,
			autocompletion({override: [complete]}),
			EditorView.contentAttributes.of({'aria-label': 'The design, in YAML'}),
			EditorView.updateListener.of(({docChanged, state}) => {
				if (docChanged && !isSetByPage) {
					onChange(state.doc.toString());
				}
			}),
			THEME,
		],
	});
	return {
		write: written => {
			isSetByPage = true;
			view.dispatch({changes: changeTo(view.state.doc.toString(), written)});
			isSetByPage = false;
		},
		mark: problems => {
			const marks = problems.map(problem => diagnosticOf(view.state.doc, problem));
			view.dispatch(setDiagnostics(view.state, marks));
		},
		close: () => view.destroy(),
	};
}

/** Returns only the part that differs, so that the cursor and the scroll position stay. */
function changeTo(before: string, after: string): {from: number; to: number; insert: string} {
	const shorter = Math.min(before.length, after.length);
	let [from, fromEnd] = [0, 0];
	while (from < shorter && before[from] === after[from]) {
		from += 1;
	}
	while (from + fromEnd < shorter && before.at(-1 - fromEnd) === after.at(-1 - fromEnd)) {
		fromEnd += 1;
	}
	return {from, to: before.length - fromEnd, insert: after.slice(from, after.length - fromEnd)};
}

function complete(context: CompletionContext): CompletionResult | null {
	const word = context.matchBefore(/[\w.-]*/);
	if (word === null || (word.from === word.to && !context.explicit)) {
		return null;
	}
	const found = suggestionsAt(schema as Schema, context.state.sliceDoc(0, word.from));
	const options = found.map(({word: label, help, kind}) => ({
		label,
		apply: kind === 'key' ? `${label}: ` : label,
		type: kind === 'key' ? 'property' : 'enum',
		info: help,
	}));
	return options.length === 0 ? null : {from: word.from, options};
}

/** Marks a problem from its place to the end of the word that stands there. */
function diagnosticOf(text: Text, problem: Problem): Diagnostic {
	const {line = 1, column = 1} = problem.place ?? {};
	const {from, to, text: words} = text.line(Math.min(line, text.lines));
	const start = Math.min(to, from + column - 1);
	const [word = ''] = /^[^\s:,{}]+/.exec(words.slice(start - from)) ?? [];
	const message = `${problem.message} ${problem.remedy ?? ''}`.replace(/`([^`]+)`/g, '“$1”');
	return {from: start, to: start + word.length, severity: 'error', message};
}

const THEME = EditorView.theme({
	'&': {fontSize: '12px', backgroundColor: 'var(--box)', color: 'var(--ink)', height: '100%'},
	'&.cm-focused': {outline: 'none'},
	// The library's colours are made for light paper.
	'.cm-line span:not([class*="cm-"])': {filter: 'var(--code-filter)'},
	'.cm-cursor': {borderLeftColor: 'var(--ink)'},
	'.cm-selectionBackground': {background: 'var(--p1) !important'},
	'.cm-scroller': {fontFamily: 'ui-monospace, "DejaVu Sans Mono", Menlo, Consolas, monospace'},
	'.cm-content': {caretColor: 'var(--ink)'},
	'.cm-gutters': {
		backgroundColor: 'var(--panel)',
		color: 'var(--soft)',
		borderColor: 'var(--line)',
	},
	'.cm-activeLine, .cm-activeLineGutter': {backgroundColor: 'transparent'},
	'.cm-tooltip': {backgroundColor: 'var(--panel)', color: 'var(--ink)', borderColor: 'var(--edge)'},
});
