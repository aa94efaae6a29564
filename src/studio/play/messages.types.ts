/** What the page and the worker that simulates say to each other. */
import type {Advice} from '../../app/advise/advice.types.ts';
import type {Placing} from '../../app/ping/place-runs.ts';
import type {Problem} from '../../core/errors.ts';
import type {DeviceId} from '../../core/ids.ts';
import type {DesignSpec} from '../../model/design/design.types.ts';
import type {HistoryEvent} from '../../engines/interface/history.types.ts';
import type {Network} from '../../model/network/network.types.ts';

import type {InputFile} from '../../operations/import/import.ts';
import type {Answers} from '../../model/draft/answers.types.ts';
import type {StudioEdit} from '../edit/edit.types.ts';
import type {ResultForPage} from './assessment.ts';
import type {Click} from './clicks.ts';
import type {Evidence} from '../../engines/interface/engine.types.ts';
import type {MomentView} from './view.ts';

/**
 * Where a text comes from, which decides its place in the history. `example` and `own` begin another design, of which an example
 * is saved only once it is changed.
 */
export type TextSource = 'example' | 'own' | 'edit' | 'typed' | 'history';

export type Request =
	/** Reads a design and lets its cluster run, with what was clicked before `atMs`; later clicks happen when their time comes. */
	| {
			readonly kind: 'open';
			readonly origin: TextSource;
			readonly design: string;
			readonly clicks: readonly Click[];
			readonly atMs: number;
	  }
	/** Opens dropped files: a design, or a running cluster's files to import. */
	| {readonly kind: 'take'; readonly files: readonly InputFile[]}
	/** Opens a new design. */
	| {readonly kind: 'init'; readonly answers: Partial<Answers>}
	/** Writes a change into the open design. */
	| {readonly kind: 'edit'; readonly edit: StudioEdit}
	/** Puts a ping's output into the open design. The note of its answer is HTML if it was taken. */
	| {readonly kind: 'ping'; readonly ping: Placing & {readonly output: string}}
	/** Takes these steps at one moment. */
	| {readonly kind: 'act'; readonly steps: readonly Click['step'][]}
	/** Sets the simulated seconds per real second, where 0 pauses. A cluster that is not watched is not started. */
	| {readonly kind: 'pace'; readonly factor: number; readonly isWatched: boolean}
	/** Goes back, and forgets what was clicked later. */
	| {readonly kind: 'back'; readonly atMs: number}
	/** Restarts the same cluster without any active or pending fault. */
	| {readonly kind: 'afresh'};

/** The requests that may replace the open design. Each is answered by `edited`, in order. */
export type DesignRequest = Request & {readonly kind: 'open' | 'take' | 'init' | 'edit' | 'ping'};

/** From `atMs` on, the watchdogs of these nodes are overdue for an update, and reset them at these times. */
export type Countdowns = {
	readonly atMs: number;
	readonly resetsDueMs: readonly (readonly [DeviceId, number])[];
};

export type WorkerReply =
	| {
			readonly kind: 'opened';
			readonly origin: TextSource;
			readonly design: string;
			/** The design with its ranges written out. */
			readonly spec: DesignSpec;
			readonly network: Network;
	  }
	/** The forecast for the open design. */
	| ({readonly kind: 'forecast'} & ResultForPage)
	/** The last answer to a `DesignRequest`. `note` says what else was changed, or why the edit was refused. */
	| {readonly kind: 'edited'; readonly isDone: boolean; readonly note: string}
	/** What had to be assumed of the opened design, and why it cannot be ready. */
	| {
			readonly kind: 'assumed';
			readonly by: 'import' | 'init';
			readonly questions: readonly string[];
			readonly obstacle: string | null;
	  }
	/** The explanation of dropped logs, which are replayed from now on. */
	| {readonly kind: 'explained'; readonly title: string; readonly html: string}
	| {
			readonly kind: 'refused';
			readonly origin: TextSource;
			readonly design: string;
			readonly problems: readonly Problem[];
	  }
	/** The history begins anew, as after going back. */
	| {readonly kind: 'renewed'; readonly clicks: readonly Click[]}
	| {
			readonly kind: 'passed';
			readonly nowMs: number;
			readonly events: readonly HistoryEvent[];
			readonly countdowns: readonly Countdowns[];
	  }
	| {readonly kind: 'clicked'; readonly click: Click}
	/** A fault could not be applied, or Ringproof itself failed. */
	| {readonly kind: 'failed'; readonly message: string};

/** What the page tells the worker that reads a history. Each reply has the `epoch` of the history that it is about. */
export type ReaderRequest =
	| {
			readonly kind: 'begin';
			readonly epoch: number;
			readonly network: Network;
			readonly evidence: Evidence;
	  }
	| {
			readonly kind: 'add';
			readonly events: readonly HistoryEvent[];
			readonly nowMs: number;
			/** How many clicks have led to the history so far. */
			readonly clicks: number;
	  }
	| {readonly kind: 'look-back'; readonly atMs: number};

export type ReaderReply = {readonly epoch: number; readonly view: MomentView} & (
	| {readonly kind: 'present'; readonly clicks: number}
	| {readonly kind: 'past'}
);

/** What the page asks of the worker that proves designs; `file` is the name that results give the design. */
export type ProverRequest = {
	/** `report` proves the design first, unless that was the last proof. */
	readonly kind: 'prove' | 'advise' | 'report';
	readonly design: string;
	readonly file: string;
};

export type ProverReply =
	| {readonly kind: 'progress'; readonly text: string}
	| ({readonly kind: 'proved'} & ResultForPage)
	| {readonly kind: 'advised'; readonly advice: Advice; readonly changedTexts: readonly string[]}
	| {readonly kind: 'reported'; readonly html: string}
	| {readonly kind: 'failed'; readonly message: string};

/** The answer of the worker that compares two designs. `html` is escaped by the reports' writer. */
export type ComparerReply =
	| {readonly kind: 'compared'; readonly conclusion: string; readonly html: string}
	| {readonly kind: 'failed'; readonly message: string};
