import type { Command, Option } from "commander";

/** What may follow a command. */
interface Place {
  /** Such as `holdfast member add`. */
  readonly path: string;
  /** Subcommands, or the values of the first argument. */
  readonly words: readonly string[];
  readonly options: readonly Option[];
}

/**
 * A pattern for `COMMAND/PREVIOUS WORD/CURRENT WORD`, and the words to offer. Without words, a
 * shell offers files.
 */
type Rule = readonly [prefix: string, suffix: string, words: readonly string[]];

const SCRIPTS = { bash, zsh, fish };
export type Shell = "bash" | "zsh" | "fish";

/** Returns a script that completes the commands, options and fixed values of a program. */
export function completionScript(program: Command, shell: Shell): string {
  const places = placesOf(program, program.name(), []);
  const paths = places.map(({ path }) => `"${path}"`);
  return SCRIPTS[shell](paths, places.flatMap(rulesOf));
}

function placesOf(command: Command, path: string, inherited: readonly Option[]): Place[] {
  const help = command.createHelp();
  const commands = help.visibleCommands(command);
  const options = [...help.visibleOptions(command), ...inherited];
  const words = command.registeredArguments[0]?.argChoices ?? commands.map((one) => one.name());
  return [
    { path, words, options },
    ...commands.flatMap((one) => placesOf(one, `${path} ${one.name()}`, options)),
  ];
}

function rulesOf({ path, words, options }: Place): Rule[] {
  const values = options.flatMap(({ long, short, argChoices }) =>
    [long, short].flatMap((flag): Rule[] =>
      flag && argChoices ? [[path, `/${flag}/*`, argChoices]] : [],
    ),
  );
  const flags = [...new Set(options.flatMap(({ long }) => long ?? []))];
  return [...values, [path, "/*/-*", flags], [path, "/*", words]];
}

/** Sets `offer` in bash and zsh. The arguments are the words after `holdfast`, up to the cursor. */
function offerFunction(paths: readonly string[], rules: readonly Rule[]): string {
  return `_holdfast_offer() {
  local at=holdfast previous=
  while [ $# -gt 1 ]; do
    case "$at $1" in ${paths.join("|")}) at="$at $1" ;; esac
    previous=$1
    shift
  done
  case "$at/$previous/$1" in
${rules.map(([path, suffix, words]) => `    "${path}"${suffix}) offer="${words.join(" ")}" ;;`).join("\n")}
  esac
}`;
}

function bash(paths: readonly string[], rules: readonly Rule[]): string {
  return `${offerFunction(paths, rules)}
_holdfast() {
  local offer
  _holdfast_offer "\${COMP_WORDS[@]:1:COMP_CWORD}"
  COMPREPLY=($(compgen -W "$offer" -- "\${COMP_WORDS[COMP_CWORD]}"))
}
complete -o default -F _holdfast holdfast
`;
}

function zsh(paths: readonly string[], rules: readonly Rule[]): string {
  return `#compdef holdfast
${offerFunction(paths, rules)}
_holdfast() {
  local offer
  _holdfast_offer "\${(@)words[2,CURRENT]}"
  compadd -- \${=offer} || _files
}
if [ "\${funcstack[1]}" = _holdfast ]; then _holdfast; else compdef _holdfast holdfast; fi
`;
}

function fish(paths: readonly string[], rules: readonly Rule[]): string {
  const offer = (words: readonly string[]): string =>
    words.length === 0 ? '__fish_complete_path "$current"' : `printf '%s\\n' ${words.join(" ")}`;
  return `function __holdfast_offer
  set -l at holdfast
  set -l before (commandline -opc)
  set -l current (commandline -ct)
  for word in $before[2..-1]
    contains -- "$at $word" ${paths.join(" ")}; and set at "$at $word"
  end
  switch "$at/$before[-1]/$current"
${rules.map(([path, suffix, words]) => `    case '${path}${suffix}'; ${offer(words)}`).join("\n")}
  end
end
complete -c holdfast -f -a '(__holdfast_offer)'
`;
}
