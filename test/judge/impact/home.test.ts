/** What a home accepts together with its switch, and that nobody else does. */
import test from 'ava';
import {buildImpactTable} from '../../../src/judge/impact/table.ts';
import {type Home, homeDesign, PLAIN_HOME} from '../../_support/home-design.ts';
import {networkOf} from '../../_support/networks.ts';
import {withoutAdvice} from '../../_support/without-advice.ts';

function statesOf(changes: Partial<Home>, ids: readonly string[]) {
	const {findings} = withoutAdvice(homeDesign({...PLAIN_HOME, ...changes}));
	return ids.map(id => findings.find(({failures}) => failures.includes(id))?.state);
}

const statusOf = (changes: Partial<Home>, id: string) =>
	buildImpactTable(networkOf(homeDesign({...PLAIN_HOME, ...changes})), [])?.find(
		row => row.id === id,
	)?.status;

test('a home accepts its router, the router’s cable and its line', t => {
	t.deepEqual(
		statesOf({router: 'firewall'}, ['server:router', 'cable:router-lan', 'uplink:line']),
		['accepted', 'accepted', 'accepted'],
	);
});

test('a home accepts the cables of its storage switch', t => {
	const ceph = {storage: 'ceph', hasSecondSwitch: true} as const;
	t.deepEqual(statesOf(ceph, ['switch:back', 'cable:pve1-back']), ['accepted', 'accepted']);
	const strict = {...ceph, requirements: 'purpose: home-ha, survive: {component: restart}'};
	t.deepEqual(statesOf(strict, ['cable:pve1-back']), ['to-decide']);
});

test('a home accepts that its router stops with a node, but not that quorum does', t => {
	t.deepEqual(statesOf({router: 'firewall guest'}, ['server:pve1']), ['accepted']);
	t.is(statusOf({router: 'firewall guest', nodes: 2}, 'server:pve1'), 'violated');
});

for (const requirements of [
	'purpose: company',
	'purpose: company-ha',
	'purpose: company-ha, survive: {shared: accept}',
	'purpose: home-ha, survive: {shared: restart}',
]) {
	test(`with ${requirements}, the only firewall must not fail`, t => {
		t.is(statusOf({router: 'firewall', requirements}, 'server:router'), 'violated');
		t.is(statusOf({router: 'firewall guest', requirements}, 'server:pve1'), 'violated');
	});
}
