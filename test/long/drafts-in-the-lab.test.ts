import test from 'ava';
import {init} from '../../src/app/init/init.ts';
import {loadNetwork} from '../../src/app/design/load-network.ts';
import {listUnsupportedInAnyLab} from '../../src/engines/docker/unsupported.ts';
import {type Answers, NODES, QUESTIONS} from '../../src/model/draft/answers.types.ts';
import {networkMisfit} from '../../src/model/draft/misfits.ts';

test('the live lab refuses no design that init writes', t => {
	const choices = Object.entries(QUESTIONS).map(([name, question]) =>
		Object.keys(question.choices).map(choice => ({[name]: choice})),
	);
	const all = choices.reduce<object[]>(
		(before, own) => before.flatMap(some => own.map(choice => ({...some, ...choice}))),
		[NODES.min, 3, 6].map(nodes => ({nodes})),
	) as Answers[];
	for (const answers of all.filter(one => networkMisfit(one) === undefined)) {
		const lacks = listUnsupportedInAnyLab(loadNetwork(init(answers).text, 'init.yaml'));
		t.deepEqual(
			lacks.filter(({isPartial}) => isPartial !== true),
			[],
			JSON.stringify(answers),
		);
	}
});
