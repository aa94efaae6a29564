/** Completion scripts, made from the commands themselves. Everything else that is typed is a file's name. */
import type {Command, Option} from 'commander';

export const SHELLS = ['bash', 'zsh', 'fish'] as const;
export type Shell = (typeof SHELLS)[number];

export function completionScript(program: Command, shell: Shell): string {
	return {bash, zsh, fish}[shell](program);
}

const longOf = ({long, short}: Option): string => long ?? short ?? '';

/** What may follow each option that has choices, then the words of each command. */
function cases(program: Command): string {
	return program.commands
		.flatMap(command => [
			...command.options.flatMap(option =>
				option.argChoices === undefined
					? []
					: [
							`\t\t'${command.name()} ${longOf(option)}') words='${option.argChoices.join(' ')}' ;;`,
						],
			),
			`\t\t'${command.name()} '*) words='${[
				...command.registeredArguments.flatMap(({argChoices}) => argChoices ?? []),
				...command.options.map(longOf),
				'--help',
			].join(' ')}' ;;`,
		])
		.join('\n');
}

const names = (program: Command): string =>
	program.commands.map(command => command.name()).join(' ');

/**
 * Asks the command for the next word, since the targets are those of the design. Bash parts words at a colon, and replaces only what follows it.
 * So the words are taken from the line.
 */
const WHAT_IF = `_ringproof_what_if() {
	local line="\${COMP_LINE:0:$COMP_POINT}"
	local word="\${line##* }" before="\${line% *}" next
	case "\${before##* } $word" in --json\\ [!-]* | '--json ') ;; -* | *' -'*) return ;; esac
	for next in $(compgen -W "$(ringproof what-if --complete -- "$before" 2>/dev/null)" -- "$word"); do
		if [ -n "\${BASH_VERSION-}" ]; then
			case "$next" in *=) compopt -o nospace 2>/dev/null ;; esac
			case "$word" in *:*) next="\${next#"\${word%:*}":}" ;; esac
		fi
		COMPREPLY+=("$next")
	done
	# The first word may be a design, whose name can begin like a fault's.
	if [ "$COMP_CWORD" -eq 2 ]; then
		for next in $(compgen -f -- "$word"); do
			case "$next" in *.yaml | *.yml) COMPREPLY+=("$next") ;; esac
		done
	fi
}`;

function bash(program: Command): string {
	return `${WHAT_IF}
_ringproof() {
	local words='${names(program)} help --help --version'
	if [ "$COMP_CWORD" -gt 1 ]; then
		case "\${COMP_WORDS[1]} \${COMP_WORDS[COMP_CWORD - 1]}" in
${cases(program)}
		esac
	fi
	COMPREPLY=($(compgen -W "$words" -- "\${COMP_WORDS[COMP_CWORD]}"))
	if [ "\${COMP_WORDS[1]}" = what-if ] && [ "$COMP_CWORD" -gt 1 ]; then
		_ringproof_what_if
	fi
}
complete -o default -F _ringproof ringproof`;
}

/** Reuses the bash script. zsh runs a file from `fpath` as the body of `_ringproof`, so the file itself has to answer the first Tab. */
const zsh = (program: Command): string => `#compdef ringproof
autoload -U +X bashcompinit && bashcompinit
${bash(program)}
if [ "$funcstack[1]" = _ringproof ]; then
	_bash_complete -o default -F _ringproof
fi`;

function fish(program: Command): string {
	const isFirst = "-n '__fish_use_subcommand'";
	return program.commands
		.flatMap(command => [
			`complete -c ringproof ${isFirst} -f -a ${command.name()} -d ${quoted(command.description())}`,
			...command.options.map(
				option =>
					`complete -c ringproof -n '__fish_seen_subcommand_from ${command.name()}' -l ${longOf(option).slice(2)}` +
					`${option.argChoices === undefined ? '' : ` -x -a '${option.argChoices.join(' ')}'`} -d ${quoted(option.description)}`,
			),
		])
		.concat(FISH_WHAT_IF)
		.join('\n');
}

const FISH_WHAT_IF = `complete -c ringproof -n '__fish_seen_subcommand_from what-if' -a '(ringproof what-if --complete -- (commandline -opc))'`;

const quoted = (text: string): string =>
	`'${text.replaceAll('\\', '\\\\').replaceAll("'", "\\'")}'`;
