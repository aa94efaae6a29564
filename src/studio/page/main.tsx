/** The page's entry point. */
import {render} from 'preact';
import {bug} from '../../core/errors.ts';
import {formatErrorForPage} from '../play/error-text.ts';
import {App} from './app.tsx';
import {ignoreRepeatedPresses} from './double-clicks.ts';
import {takeWhatIsDropped} from './openers.ts';
import {complain, editsWaiting, mode} from './store.ts';
import {recheckStorage, saveState} from './work/history.ts';
import {keepMode, refusedWorks} from './work/saved.ts';
import {keepShownRun} from './work/shown-run.ts';
import {openLink, start} from './work/start.ts';

const root = document.getElementById('app') ?? bug('The page has no place to draw in');
keepMode(mode);
takeWhatIsDropped();
ignoreRepeatedPresses();
addEventListener('unhandledrejection', ({reason}) => complain(formatErrorForPage(reason)));
addEventListener('storage', recheckStorage);
// A page that Back returns to has heard nothing of the other tabs.
addEventListener('pageshow', ({persisted}) => persisted && recheckStorage());
addEventListener('pagehide', keepShownRun);
addEventListener('hashchange', () => void openLink(location.hash));
addEventListener('beforeunload', event => {
	if (refusedWorks.value.length > 0 || saveState.value === 'deleted' || editsWaiting.value > 0) {
		event.preventDefault();
	}
});
void start().finally(() => render(<App />, root));
