/** The start page, or the workspace: the verdict above, the picture on the left, what belongs to it on the right. */
import {Canvas} from './canvas.tsx';
import {NewClusterDialog} from './dialogs/index.tsx';
import {Header} from './header.tsx';
import {Panel} from './panel.tsx';
import {VerdictBar} from './verdict/bar.tsx';
import {showsNewCluster, showsWelcome} from './store.ts';
import {Welcome} from './welcome/welcome.tsx';

export function App() {
	return (
		<>
			{showsWelcome.value ? <Welcome /> : <Workspace />}
			{showsNewCluster.value && <NewClusterDialog onClose={closeNewCluster} />}
		</>
	);
}

function closeNewCluster(): void {
	showsNewCluster.value = false;
}

function Workspace() {
	return (
		<>
			<Header />
			<VerdictBar />
			<main>
				<Canvas />
				<Panel />
			</main>
		</>
	);
}
