/** The laws that hold a step to its edit. They count the hardware in the designs themselves, with none of the code that lists purchases. */
import type {RepairPlan} from '../../../../src/app/advise/plan/plan-repairs.ts';
import type {Variant} from '../../../../src/app/advise/search/search.ts';
import {isMapping} from '../../../../src/core/ranges.ts';
import {parseDurationMs, parseLimitBps, parseSizeBytes} from '../../../../src/core/units.ts';
import type {Proposal} from '../../../../src/judge/advice/_change.ts';
import {compileSpecIfValid} from '../../../../src/judge/advice/_edited.ts';
import {judge, type Judgement} from '../../../../src/judge/scoring/judge.ts';
import type {NextStep} from '../../../../src/judge/scoring/next-steps.ts';
import type {Result} from '../../../../src/judge/scoring/result.types.ts';
import type {DesignSpec} from '../../../../src/model/design/design.types.ts';
import {copyOf} from '../../../../src/model/edit/spec.ts';

type Advice = {readonly base: Variant; readonly plan: RepairPlan; readonly result: Result};
type Edit = {
	readonly step: NextStep;
	readonly change: Proposal['change'] | undefined;
	readonly before: DesignSpec;
	readonly after: DesignSpec;
};

/** Says for each law whether the steps keep it. */
export function testEditLaws({base, plan, result}: Advice): Readonly<Record<string, boolean>> {
	const {spec} = base.design;
	const {proposals} = plan.final;
	const edits = result.nextSteps
		.filter(({kind}) => kind === 'repair')
		.map((step, index) => ({
			step,
			change: proposals[index]?.change,
			before: applyAll(spec, proposals.slice(0, index)),
			after: applyAll(spec, proposals.slice(0, index + 1)),
		}));
	const owned = markAllOwned(spec);
	return {
		'a step buys the hardware that its edit adds': edits.every(buysWhatItAdds),
		'a step that orders something is not free': edits.every(
			({step}) =>
				!/^(Order|Rent|Upgrade|Have the hoster|Raise the (memory|disk))/.test(step.text) ||
				step.toBuy.length > 0,
		),
		'a step has the ends and speed of each new cable': edits.every(listsNewCables),
		'a new machine is cabled to the switches that its step names': edits.every(namesItsSwitches),
		'no new part is owned already': countOwned(applyAll(owned, proposals)) <= countOwned(owned),
		'no replaced part keeps its price': !keepsOldPrice(owned, applyAll(owned, proposals)),
		'a quote says that it lacks what a step buys': edits.every(marksQuote),
		'a step that lowers a figure raises none, and one that raises a figure lowers none':
			edits.every(movesFiguresAsItSays),
		'no needed bond can be left out': !hasSpareBond(spec, plan.unblocked),
		'a step names no provider, router, bond or LACP that the design lacks': result.nextSteps.every(
			step => namesWhatExists(step, [spec, plan.final.design.spec]),
		),
		'no step repeats an earlier one': edits.every(({step}) =>
			result.nextSteps.every(other => other.kind === 'repair' || !other.text.includes(step.text)),
		),
		'a step changes the design': edits.every(
			({before, after}) => JSON.stringify(before) !== JSON.stringify(after),
		),
		'no NIC is bought where every node has one to spare': edits.every(usesSpareNics),
		'no interface is moved to a VLAN that no other interface has': edits.every(keepsVlans),
		'a box with one controller may have to be replaced': edits.every(
			({step, before, after}) =>
				Object.keys(before.arrays ?? {}).every(
					name => countControllers(after, name) <= countControllers(before, name),
				) || step.toBuy.some(item => item.includes('with two controllers')),
		),
	};
}

function applyAll(spec: DesignSpec, proposals: readonly Proposal[]): DesignSpec {
	const draft = copyOf(spec);
	proposals.forEach(({change}) => change(draft));
	return copyOf(draft);
}

/** Leaves out what is only rented, or may not have to be bought. */
function marksQuote({step: {parts = []}, change, before}: Edit): boolean {
	const owned =
		/^(servers|smallMachines|switches|smallSwitches|firewalls|arrays|cables|nics|hbas|osds|pdus|pools|memoryGiB|diskGiB)$/;
	const quoted = {...copyOf(before), quote: {price: '1000 EUR'}};
	change?.(quoted);
	return (
		!parts.some(({kind}) => owned.test(kind)) ||
		(quoted.quote.price === '1000 EUR' && 'addedSincePriced' in quoted.quote)
	);
}

/** Returns the sign of the change of each figure that both designs state. */
function listFigureChanges(before: unknown, after: unknown): readonly number[] {
	if (isMapping(before) && isMapping(after)) {
		return Object.keys(before).flatMap(key => listFigureChanges(before[key], after[key]));
	}
	const [old, now] = [before, after].map(value =>
		typeof value === 'string'
			? (parseLimitBps(value) ?? parseDurationMs(value) ?? parseSizeBytes(value))
			: value,
	);
	return typeof old === 'number' && typeof now === 'number' ? [Math.sign(now - old)] : [];
}

function movesFiguresAsItSays({step: {text}, before, after}: Edit): boolean {
	const signs = listFigureChanges(before, after);
	const lowers = /^(Limit|Lower|Reduce|Shorten|Let .* (no packet above|within))/.test(text);
	return !(lowers && signs.includes(1)) && !(/^(Raise|Lengthen)/.test(text) && signs.includes(-1));
}

const deviceAt = (end: string): string => end.split('.')[0] ?? '';

const isVirtual = ({services = {}}: DesignSpec, device: string): boolean =>
	Object.values(services).some(({machine}) => machine === device);

const listMachines = (spec: DesignSpec): readonly string[] =>
	Object.keys(spec.servers).filter(name => !isVirtual(spec, name));

const listCables = (spec: DesignSpec) =>
	Object.entries(spec.cables ?? {}).filter(([, {ends}]) =>
		ends.every(end => !isVirtual(spec, deviceAt(end))),
	);

const listNewCables = ({before, after}: Edit) =>
	listCables(after).filter(([name]) => before.cables?.[name] === undefined);

function listPorts(spec: DesignSpec, device: string): readonly string[] {
	const controller = Object.values(spec.arrays ?? {}).find(array => device in array.controllers);
	const {interfaces = {}} = spec.servers[device] ?? controller?.controllers[device] ?? {};
	return Object.entries(interfaces).flatMap(([name, {kind = 'card'}]) =>
		['card', 'hba'].includes(kind) ? name : [],
	);
}

const countControllers = ({arrays}: DesignSpec, name: string): number =>
	Object.keys(arrays?.[name]?.controllers ?? {}).length;

const countBought = ({toBuy}: NextStep, item: RegExp): number =>
	toBuy.reduce((sum, text) => sum + (item.test(text) ? Number.parseInt(text, 10) : 0), 0);

/** A step may buy more than it adds only if it replaces parts, or says that it cables something outside the design. */
function buysWhatItAdds({step, before, after}: Edit): boolean {
	const countAdded = (count: (spec: DesignSpec) => number): number =>
		Math.max(0, count(after) - count(before));
	const devices = [
		...listMachines(before).filter(
			name => before.servers[name]?.site === after.servers[name]?.site,
		),
		...Object.values(before.arrays ?? {}).flatMap(({controllers}) => Object.keys(controllers)),
	];
	const counts = [
		[/^\d+ (small )?switch(es)?$/, countAdded(spec => Object.keys(spec.switches ?? {}).length)],
		[/^\d+ (small server|server|firewall)s?$/, countAdded(spec => listMachines(spec).length)],
		[
			/^\d+ (cables?|slow lines?|lines? between sites)$/,
			countAdded(spec => listCables(spec).length),
		],
		[/NIC|HBA/, countAdded(spec => devices.flatMap(name => listPorts(spec, name)).length)],
		[/UPS/, countAdded(spec => Object.keys(spec.power ?? {}).length)],
	] as const;
	const mayBuyMore =
		/Replace|replace|Upgrade|Lay |Move the witness|managed|power feed|BMC|uplink to both/.test(
			step.text,
		);
	return counts.every(([item, added]) =>
		mayBuyMore ? countBought(step, item) >= added : countBought(step, item) === added,
	);
}

function listsNewCables(edit: Edit): boolean {
	const {step, before, after} = edit;
	const isAnyReused = listCables(before).some(([name]) => after.cables?.[name] === undefined);
	return (
		isAnyReused ||
		listNewCables(edit).every(([, {ends, rate}]) =>
			(step.parts ?? []).some(
				part =>
					String(part.ends) === String(ends) &&
					(part.rateBps === undefined) === (rate === undefined || part.kind === 'slowLines'),
			),
		)
	);
}

function namesItsSwitches(edit: Edit): boolean {
	const {step, before, after} = edit;
	const ends = listNewCables(edit).flatMap(([, cable]) => cable.ends);
	const words = step.text.split(/[\s“”,.]+/);
	return (
		listMachines(after).length <= listMachines(before).length ||
		Object.keys(before.switches ?? {}).every(
			name => !/\d/.test(name) || !words.includes(name) || ends.includes(name),
		)
	);
}

const listPriceable = (spec: DesignSpec): readonly {price?: string | undefined}[] =>
	[spec.servers, spec.switches, spec.arrays, spec.power, spec.cables, spec.uplinks].flatMap(
		section => Object.values<{price?: string | undefined}>(section ?? {}),
	);

function markAllOwned(spec: DesignSpec): DesignSpec {
	const owned = copyOf(spec);
	listPriceable(owned).forEach(part => (part.price = '0 EUR'));
	return owned;
}

const countOwned = (spec: DesignSpec): number =>
	listPriceable(spec).filter(({price}) => price === '0 EUR').length;

const keepsOldPrice = (before: DesignSpec, after: DesignSpec): boolean =>
	listCables(before).some(([name, {rate}]) => {
		const cable = after.cables?.[name];
		return cable?.price !== undefined && cable.rate !== rate;
	}) ||
	Object.entries(before.switches ?? {}).some(([name, {kind}]) => {
		const replacement = after.switches?.[name];
		return kind === 'unmanaged' && replacement?.price !== undefined && replacement.kind !== kind;
	});

const listBlockers = ({findings}: Judgement): readonly string[] =>
	findings.filter(({state}) => state === 'blocks').flatMap(({id, failures}) => [id, ...failures]);

/** Pulls the cables of the NICs that were bought for one bond on all servers, and asks whether anything more blocks. */
function hasSpareBond(before: DesignSpec, {design: {spec}, judgement}: Variant): boolean {
	const bought = listMachines(before).flatMap(server =>
		Object.entries(spec.servers[server]?.interfaces ?? {}).flatMap(([bond, {kind, ports = []}]) =>
			ports
				.filter(port => kind === 'bond' && !listPorts(before, server).includes(port))
				.map(port => ({bond, end: `${server}.${port}`})),
		),
	);
	const blockers = listBlockers(judgement);
	return [...new Set(bought.map(({bond}) => bond))].some(name => {
		const pulled = new Set(bought.filter(({bond}) => bond === name).map(({end}) => end));
		const cables = Object.entries(spec.cables ?? {}).filter(
			([, {ends}]) => !ends.some(end => pulled.has(end)),
		);
		const {network} = compileSpecIfValid({...spec, cables: Object.fromEntries(cables)}) ?? {};
		return (
			network !== undefined &&
			listBlockers(judge({network, runs: []})).every(id => blockers.includes(id))
		);
	});
}

const listInterfaces = ({servers, arrays = {}}: DesignSpec) =>
	[servers, ...Object.values(arrays).map(({controllers}) => controllers)]
		.flatMap(machines => Object.values(machines))
		.flatMap(({interfaces}) => Object.values(interfaces));

function namesWhatExists({text, drawback}: NextStep, designs: readonly DesignSpec[]): boolean {
	const interfaces = designs.flatMap(listInterfaces);
	const hasLag = designs.flatMap(listCables).some(([, {lag}]) => lag !== undefined);
	const hasProvider = designs.some(({providers}) => providers !== undefined);
	const hasRouter = designs.some(spec => /router|firewall/.test(JSON.stringify(spec)));
	const things = [
		[/provider|hoster/, hasProvider],
		[/\brouter/, hasRouter],
		[/\bgateway/, hasRouter || interfaces.some(({gateway}) => gateway !== undefined)],
		[/\bbond/i, interfaces.some(({kind}) => kind === 'bond')],
		[/LACP/, hasLag || interfaces.some(({mode = ''}) => ['802.3ad', 'balance-tcp'].includes(mode))],
	] as const;
	return things.every(([word, exists]) => exists || !word.test(`${text} ${drawback ?? ''}`));
}

function usesSpareNics({step, after}: Edit): boolean {
	const used = JSON.stringify([after.cables, after.uplinks]);
	const nodes = Object.entries(after.servers).filter(([, {role = 'member'}]) => role === 'member');
	const isSpareEverywhere = (nic: string): boolean =>
		nodes.every(
			([name, {interfaces}]) =>
				JSON.stringify(interfaces[nic]) === '{}' &&
				!used.includes(`"${name}.${nic}"`) &&
				!Object.values(interfaces).some(({of, ports = [of]}) => ports.includes(nic)),
		);
	return (
		countBought(step, /NIC/) < nodes.length ||
		step.text.includes('Upgrade') ||
		!listPorts(after, nodes[0]?.[0] ?? '').some(isSpareEverywhere)
	);
}

function keepsVlans({before, after}: Edit): boolean {
	const tags = new Set(listInterfaces(before).map(({tag}) => tag));
	return Object.entries(before.servers).every(([server, {interfaces}]) =>
		Object.entries(interfaces).every(
			([name, {tag}]) =>
				tag === undefined || tags.has(after.servers[server]?.interfaces[name]?.tag ?? tag),
		),
	);
}
