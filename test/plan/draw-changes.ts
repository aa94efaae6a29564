/** `node build/test/plan/draw-changes.js FROM TO`: plans between the pairs of designs of these seeds. */
import {drawnPair, flawOfPlan} from './_support/drawn-changes.ts';

const [from = 1, to = 100] = process.argv.slice(2).map(Number);
let flawed = 0;
for (let seed = from; seed <= to; seed += 1) {
	const flaw = await flawOfPlan(...drawnPair(seed)).catch((error: unknown) => String(error));
	if (flaw !== null) {
		flawed += 1;
		console.log(`seed ${seed}: ${flaw}`);
	}
}
console.log(
	`${to - from + 1 - flawed} of ${to - from + 1} plans pass their proof and end in the new design.`,
);
process.exitCode = flawed === 0 ? 0 : 1;
