/** What the forecast says of clusters with an array. */
import test from 'ava';
import {arrayDesign} from '../../_support/realistic/arrays.ts';
import {tells} from '../../_support/tells.ts';
import {withoutAdvice} from '../../_support/without-advice.ts';

const checkOf = (text: string, id: string) =>
	withoutAdvice(text).checks.find(candidate => candidate.id === id);

function statusesOf(text: string, ids: readonly string[]) {
	const {consequences} = withoutAdvice(text);
	return ids.map(id => consequences.find(row => row.id === id)?.status);
}

test('the guests’ disks have to fit the array’s capacity, once for all controllers', t => {
	t.is(checkOf(arrayDesign().replace('12TB', '3100GB'), 'disks-fit')?.status, 'pass');
	const full = checkOf(arrayDesign().replace('12TB', '2900GB'), 'disks-fit');
	t.is(full?.status, 'fail');
	tells(t, full?.reason, ['array east']);
});

test('a controller may fail, and the chassis is an accepted risk that the check names', t => {
	t.deepEqual(statusesOf(arrayDesign(), ['server:east1', 'shared-risk:array-east']), [
		'survived',
		'accepted',
	]);
	tells(t, checkOf(arrayDesign(), 'services-outlive-their-storage')?.reason, ['chassis of east']);
});

test('a mirrored pair survives the preferred room only with a witness outside it', t => {
	const design = arrayDesign({nodes: 4, mirror: 'with-witness'});
	const rooms = ['site:room1', 'site:room2'];
	t.deepEqual(statusesOf(design, rooms), ['survived', 'survived']);
	for (const flawed of [
		arrayDesign({nodes: 4, mirror: 'without-witness'}),
		design.replace(/(mirror:[^]*)witness: witness/, '$1witness: node1'),
	]) {
		t.deepEqual(statusesOf(flawed, rooms), ['violated', 'survived']);
	}
});

test('an interface that reaches no target is reported, although the host has another path', t => {
	const unplugged = arrayDesign().replace(/ {2}node3-b:\n( {4}.*\n)+/, '');
	const found = checkOf(unplugged, 'disk-paths-independent');
	t.is(found?.status, 'fail');
	tells(t, found?.reason, ['node3.b']);
});
