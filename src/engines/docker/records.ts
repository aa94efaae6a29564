/** Collects the log lines and configuration files of each container in this process, so that they outlive the container. */
import type {Container} from 'dockerode';
import {OUTPUT_LIMITS} from '../interface/output-limits.ts';
import type {ConfigFile, DeviceRecords, LogEntry} from '../interface/records.types.ts';
import type {Lab, LabNode} from './lab.ts';
import {keepNewest} from './newest.ts';
import {lineSplitter} from './processes/exec.ts';
import type {TarFile} from './tar.ts';

/** The log of one program on one device. It keeps its beginning and its end, so that no flood of lines erases either. */
type ProgramLog = {
	/** `length` is that of the line as it arrived. */
	readonly add: (entry: LogEntry, length: number) => void;
	readonly entries: () => readonly LogEntry[];
};

/** What a line counts besides its text, so that very short lines cannot fill the memory. */
const LINE_OVERHEAD = 40;

function openProgramLog(): ProgramLog {
	const beginning: LogEntry[] = [];
	const end = keepNewest<LogEntry>(OUTPUT_LIMITS.logEnd);
	let room: number = OUTPUT_LIMITS.logBeginning;
	return {
		add: (entry, length) => {
			if (room > 0) {
				beginning.push(entry);
				room -= length + LINE_OVERHEAD;
			} else {
				end.push(entry, length + LINE_OVERHEAD);
			}
		},
		entries: () => {
			const {count: leftOut} = end.forgotten();
			const rest = end
				.items()
				.map((entry, index) => (index === 0 && leftOut > 0 ? {...entry, leftOut} : entry));
			return [...beginning, ...rest];
		},
	};
}

type Recorded = {
	/** Each program has its own log, so that none pushes out another's lines. */
	readonly logs: Map<string, ProgramLog>;
	/** The lines of the previous scenario. */
	earlier: readonly LogEntry[];
	readonly files: ConfigFile[];
	lineCount: number;
};

const recorded = new WeakMap<Container, Recorded>();

export function recordsOf({nodes}: Pick<Lab, 'nodes'>): readonly DeviceRecords[] {
	return [...nodes.values()].map(({device, container}) => {
		const records = recordedIn(container);
		return {device: device.id, log: logOf(records), files: [...records.files]};
	});
}

const logOf = ({earlier, logs}: Pick<Recorded, 'earlier' | 'logs'>): readonly LogEntry[] =>
	[...earlier, ...[...logs.values()].flatMap(log => log.entries())].sort(
		(a, b) => a.number - b.number,
	);

/** Gives the next scenario's logs a beginning of their own. */
export function restartLogs({nodes}: Pick<Lab, 'nodes'>): void {
	for (const {container} of nodes.values()) {
		const records = recordedIn(container);
		records.earlier = logOf({earlier: [], logs: records.logs});
		records.logs.clear();
	}
}

/** corosync begins each line with its own time and level, which a journal leaves out as well. */
const COROSYNC_PREFIX = /^\w{3} +\d+ [\d:.]+ \w+ +(?=\[)/;

/** Gives the function that adds one line of this program to the node's log. */
export function logRecorder(
	{journal}: Pick<Lab, 'journal'>,
	{container}: Pick<LabNode, 'container'>,
	program: string,
): (line: string) => void {
	const records = recordedIn(container);
	return line => {
		const text = withoutKeys(line.replace(COROSYNC_PREFIX, '')).slice(0, OUTPUT_LIMITS.logLine);
		if (text.trim() === '') {
			return;
		}
		const log = records.logs.get(program) ?? openProgramLog();
		records.logs.set(program, log);
		const number = records.lineCount;
		log.add({number, atMs: journal.nowMs(), unixMs: Date.now(), program, text}, line.length);
		records.lineCount += 1;
	};
}

/** Like `logRecorder`, for text in pieces from a user's program, which may never end its line. */
export function textRecorder(...of: Parameters<typeof logRecorder>): (text: string) => void {
	return lineSplitter(logRecorder(...of), OUTPUT_LIMITS.logLine);
}

/** Returns the newest lines that these programs have logged on a node. */
export function lastLogLines(
	{container}: Pick<LabNode, 'container'>,
	programs: readonly string[],
	count: number,
): readonly string[] {
	const entries = logOf(recordedIn(container)).filter(({program}) => programs.includes(program));
	return entries.slice(-count).map(({text}) => text.trim());
}

/** Remembers the configuration among the files that were written into a container. */
export function recordFiles(container: Container, written: readonly TarFile[]): void {
	const {files} = recordedIn(container);
	for (const file of written.flatMap(configurationIn)) {
		if (files.findLast(({path}) => path === file.path)?.text !== file.text) {
			files.push(file);
		}
	}
}

const READABLE_BY_ALL = 0o004;

/**
 * Returns a file for the run's records, unless it is a key or one of the lab's own programs. Files that only their
 * owner may read count as keys, except `.conf` files.
 */
function configurationIn({path, content, mode}: TarFile): readonly ConfigFile[] {
	const isKey = (mode & READABLE_BY_ALL) === 0 && !path.endsWith('.conf');
	const isLabProgram = path.endsWith('.py') || path.startsWith('/usr/');
	return typeof content !== 'string' || isKey || isLabProgram
		? []
		: [{path, text: withoutKeys(content)}];
}

const PEM_KEY = /-----BEGIN ([^\n-]*KEY[^\n-]*)-----[^]*?-----END \1-----/gi;
const KEY_SETTING = /\b((?:Private|Preshared)_?Key\s*=\s*)\S+/gi;

const withoutKeys = (text: string): string =>
	text.replace(PEM_KEY, '(key removed)').replace(KEY_SETTING, '$1(key removed)');

function recordedIn(container: Container): Recorded {
	const records = recorded.get(container) ?? {
		logs: new Map(),
		earlier: [],
		files: [],
		lineCount: 0,
	};
	recorded.set(container, records);
	return records;
}
