/** The colours of every page that Ringproof draws, in light and in dark; each has a pattern, a word or a mark beside it. */
export const LIGHT_COLOURS = `--paper: #fcfcfa; --panel: #f4f4f0; --ink: #1c2126; --soft: #5a636c; --faint: #687078; --line: #dcdcd5;
	--pass: #1f6b4b; --fail: #a82a2a; --risk: #8a5b00; --unknown: #53606f;
	--quorate: #2f7d62; --on-quorate: #ffffff; --hatch-a: #f3d9d4; --hatch-b: #d9958a; --on-hatch: #5e1a14;
	--fault: #e9c46a; --on-fault: #4a3500; --accent: #2c5f8a;
	--site: #f4f4ef; --box: #ffffff;
	--p0: #dcefe5; --p1: #dbe7f6; --p2: #f6e7cb; --p3: #ebdff3; --p4: #f8dcdc; --p5: #d9eeee; --stripe: #ffffffb0; --halo: #ffffffd0; --edge: #8a929a;`;

export const COLOURS = `:root {
	color-scheme: light dark;
	${LIGHT_COLOURS}
}
@media (prefers-color-scheme: dark) {
	:root {
		--paper: #14171a; --panel: #1c2024; --ink: #e3e6e8; --soft: #a3acb4; --faint: #77818a; --line: #30363b;
		--pass: #6cc39d; --fail: #f08a80; --risk: #e0b04f; --unknown: #a5b3c2;
		--quorate: #3f9a79; --on-quorate: #06140e; --hatch-a: #3d211f; --hatch-b: #8a443c; --on-hatch: #f6c9c2;
		--fault: #7b5c14; --on-fault: #f7e2b0; --accent: #8fbfe8;
		--site: #1a1e22; --box: #22272c;
		--p0: #1d3d30; --p1: #1e3550; --p2: #4b3a17; --p3: #3b2a4b; --p4: #4c2526; --p5: #17403f; --stripe: #00000066; --halo: #000000a0; --edge: #77818a;
	}
}`;
