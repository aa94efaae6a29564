/** Form fields that write into the design when they lose focus. If an edit is refused, the reason is shown at its field. */
import type {ComponentChildren} from 'preact';
import {useId, useRef, useState} from 'preact/hooks';
import {ownValueOf} from '../../../core/merge-patch.ts';
import {complain, opened} from '../store.ts';
import type {StudioEdit, Setting} from '../../edit/edit.types.ts';
import {Prose} from '../prose.tsx';
import {edit, tryEdit} from '../work/editing.ts';
import {useKeptEntry, useUnsettled} from './kept-entry.ts';
import {Button} from '../button.tsx';

type Path = Setting['path'];

/** Builds an edit that sets all these paths to one value. An empty text removes the key. */
const setAll =
	(paths: readonly Path[], convert: (text: string) => unknown = text => text) =>
	(text: string): StudioEdit => ({
		kind: 'set',
		settings: paths.map(path => ({path, value: text === '' ? undefined : convert(text)})),
	});

export const setOne = (path: Path, convert?: (text: string) => unknown): FieldProps['toEdit'] =>
	setAll([path], convert);

/** Parses a number. Other text is left unchanged, so that the error message can quote it. */
export const asNumber = (text: string): number | string =>
	Number.isNaN(Number(text)) ? text : Number(text);

/** A bare number gets the unit; `64 GB` and `1,5 ms` are read too. */
export const withUnit =
	(unit: string) =>
	(text: string): string => {
		const plain = text.replaceAll(' ', '').replace(/^(\d+),(\d{1,2})(?!\d)/, '$1.$2');
		return /^[\d.]+$/.test(plain) ? plain + unit : plain;
	};

export const asSize = withUnit('GiB');

/** Returns the value that all entries share, or `undefined` if they differ or there are none. */
export const common = (
	values: readonly (string | number | boolean | undefined)[],
): string | undefined => (new Set(values).size === 1 ? String(values[0] ?? '') : undefined);

type FieldProps = {
	readonly title: string;
	/** The current value, or `undefined` if the field stands for several parts whose values differ. */
	readonly value: string | undefined;
	readonly toEdit: (text: string) => StudioEdit;
	readonly onDone?: (text: string) => void;
};

/** What is entered stays in the field until the worker has answered. `commit` resolves to the reason for a refusal. */
function useEntry({value, toEdit, onDone}: FieldProps) {
	const [entered, enter] = useState<string | null>(null);
	const latest = useRef(toEdit);
	latest.current = toEdit;
	const waiting = useRef(0);
	const commit = async (text: string): Promise<string | null> => {
		enter(text);
		// While an earlier entry waits, `value` is out of date, and a return to it is a change too.
		const isChanged = text.trim() !== value || waiting.current > 0;
		waiting.current += 1;
		const refusal = isChanged ? await tryEdit(() => latest.current(text.trim())) : null;
		waiting.current -= 1;
		if (isChanged && refusal === null) {
			onDone?.(text.trim());
		}
		enter(now => (now === text ? null : now));
		return refusal;
	};
	return {entered, shown: entered ?? value, enter, commit};
}

function reportRefusal(reason: string | null): void {
	if (reason !== null) {
		complain(reason);
	}
}

type TextProps = FieldProps & {readonly placeholder?: string; readonly isNumber?: boolean};

/** A text that was refused while the design had `value`. */
type Refusal = Pick<FieldProps, 'value'> & {readonly text: string; readonly reason: string};

export function TextField({placeholder = '', isNumber, ...field}: TextProps) {
	const {entered, enter, commit} = useEntry(field);
	const [lastRefusal, setRefusal] = useState<Refusal | null>(null);
	const refusal = lastRefusal?.value === field.value ? lastRefusal : null;
	const errorId = useId();
	const save = async (input: HTMLInputElement): Promise<void> => {
		const text = input.value;
		const reason = await commit(text);
		setRefusal(reason === null ? null : {text, reason, value: field.value});
		// The click that left the field may have closed its panel.
		if (!input.isConnected) {
			reportRefusal(reason);
		}
	};
	const {type, leave, isTypedBack} = useKeptEntry(field, save);
	const shown = entered ?? refusal?.text ?? field.value ?? '';
	useUnsettled(shown, field);
	return (
		<>
			<label class="field">
				<span>{field.title}</span>
				<input
					value={shown}
					placeholder={field.value === undefined ? 'various' : placeholder}
					spellcheck={false}
					inputMode={isNumber === true ? 'decimal' : 'text'}
					aria-invalid={refusal !== null}
					aria-describedby={refusal === null ? undefined : errorId}
					onInput={({currentTarget}) => {
						enter(currentTarget.value);
						type(currentTarget);
					}}
					onChange={({currentTarget}) => void leave(currentTarget)}
					// A text that was typed back to what it was gets no `change`, and would hide later edits.
					onBlur={() => isTypedBack() && enter(null)}
				/>
			</label>
			{refusal !== null && (
				<p id={errorId} class="field-error" role="alert">
					Not saved. <Prose text={refusal.reason} />
				</p>
			)}
		</>
	);
}

/** The choices of a drop-down list. */
export type Options = readonly (readonly [value: string, title: string])[];

/** `none` is the title of a first choice that leaves the key out. */
export const optionsOf = (names: readonly string[], none?: string): Options => [
	...(none === undefined ? [] : [['', none] as const]),
	...names.map(name => [name, name] as const),
];

export function SelectField({options, ...field}: FieldProps & {readonly options: Options}) {
	const {shown = 'various', commit} = useEntry(field);
	return (
		<label class="field">
			<span>{field.title}</span>
			<select
				value={shown}
				onChange={({currentTarget}) => void commit(currentTarget.value).then(reportRefusal)}
			>
				{!options.some(([value]) => value === shown) && (
					<option value={shown} disabled>
						{shown || '…'}
					</option>
				)}
				{options.map(([value, title]) => (
					<option key={value} value={value}>
						{title}
					</option>
				))}
			</select>
		</label>
	);
}

export function CheckField({
	toEdit,
	...field
}: Omit<FieldProps, 'toEdit'> & {toEdit: (isOn: boolean) => StudioEdit}) {
	const {shown, commit} = useEntry({...field, toEdit: text => toEdit(text === 'true')});
	return (
		<label class="choice">
			<input
				type="checkbox"
				checked={shown === 'true'}
				indeterminate={shown === undefined}
				onChange={({currentTarget}) =>
					void commit(String(currentTarget.checked)).then(reportRefusal)
				}
			/>
			{field.title}
		</label>
	);
}

type KeyProps = {
	readonly title: string;
	readonly convert?: ((text: string) => unknown) | undefined;
	readonly placeholder?: string;
	/** With these, the field is a drop-down list. */
	readonly options?: Options;
	/** The value that means the same as no key. */
	readonly usual?: string;
} & ({readonly path: Path} | {readonly paths: readonly Path[]});

/** A field for a key of the design, or for the same key of several parts. */
export function KeyField({convert, options, usual, ...field}: KeyProps) {
	const paths = 'path' in field ? [field.path] : field.paths;
	const stated = common(
		paths.map(path => valueText(path.map(String).reduce<unknown>(ownValueOf, opened.value?.spec))),
	);
	const entry = {
		...field,
		value: stated === usual && usual !== undefined ? '' : stated,
		toEdit: setAll(paths, convert),
	};
	return options === undefined ? (
		<TextField {...entry} isNumber={convert === asNumber} />
	) : (
		<SelectField {...entry} options={options} />
	);
}

/** Of the keys that have a field, only `over` can hold a list or a mapping. */
export function valueText(value: unknown = ''): string {
	if (Array.isArray(value)) {
		return value.map(entry => valueText(entry)).join(', ');
	}
	return typeof value === 'string' || typeof value === 'number' ? String(value) : 'differs by node';
}

const SIZES = [
	{key: 'cpuCores', title: 'Cores', convert: asNumber},
	{key: 'memory', title: 'Memory', convert: asSize},
	{key: 'disk', title: 'Disk', convert: asSize},
] as const;

/** Cores, memory and disk of servers or of guests. */
export function SizeFields({paths}: {readonly paths: readonly Path[]}) {
	return (
		<div class="trio">
			{SIZES.map(({key, ...field}) => (
				<KeyField
					key={key}
					{...field}
					placeholder="unknown"
					paths={paths.map(path => [...path, key])}
				/>
			))}
		</div>
	);
}

type ActionProps = {readonly title: string; readonly edit: StudioEdit; readonly isRemoval?: true};

export function EditButton({title, edit: wanted, isRemoval}: ActionProps) {
	return (
		<Button class={isRemoval ? 'remove' : ''} onClick={() => void edit(wanted)}>
			{title}
		</Button>
	);
}

export function FieldGroup({
	title,
	children,
}: {
	readonly title: string;
	readonly children: ComponentChildren;
}) {
	return (
		<fieldset class="group">
			<legend>{title}</legend>
			{children}
		</fieldset>
	);
}

export const setTo = (path: Path, value: unknown): StudioEdit => ({
	kind: 'set',
	settings: [{path, value}],
});
