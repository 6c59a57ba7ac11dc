import { execFileSync } from "node:child_process";
import { expect, test } from "vitest";
import { requireTool } from "../support/require-tool.ts";
import { holdfast } from "../support/run-command.ts";

/**
 * Commands that print the completions of some words. zsh has `compadd` only while a person types.
 */
const ASK = {
  bash: (words: string[]) =>
    `COMP_WORDS=("${words.join('" "')}"); COMP_CWORD=${words.length - 1}; _holdfast; echo "\${COMPREPLY[@]}"`,
  zsh: (words: string[]) =>
    `compadd() { shift; print -- \${(M)@:#${words.at(-1)}*} }; words=("${words.join('" "')}"); CURRENT=${words.length}; $_comps[holdfast]`,
  fish: (words: string[]) => `complete -C "${words.join(" ")}"`,
};

const CASES = {
  "holdfast memb": ["member"],
  "holdfast --timeout 5 snapshot sa": ["save"],
  "holdfast get member --pref": ["--prefix"],
  "holdfast member list --endp": ["--endpoints"],
  "holdfast status -o j": ["json"],
  "holdfast completion ": ["bash", "fish", "zsh"],
};

test.for(["bash", "zsh", "fish"] as const)(
  "%s completes commands, options and values",
  async (shell, context) => {
    requireTool(shell, context);
    // A shell's start must not ask for this user's password.
    const { stdout: script } = await holdfast(["completion", shell], {
      env: { HOLDFAST_USER: "ann" },
    });
    const setUp = shell === "zsh" ? "autoload compinit; compinit -uD" : "";
    const questions = Object.keys(CASES).map((line) => `${ASK[shell](line.split(" "))}; echo /`);

    const input = [setUp, script, ...questions, ""].join("\n");
    const responses = execFileSync(shell, ["-c", input], { encoding: "utf8" })
      .split("/")
      .slice(0, -1);

    expect(responses.map((response) => response.trim().split(/\s+/).sort())).toEqual(
      Object.values(CASES),
    );
  },
);
