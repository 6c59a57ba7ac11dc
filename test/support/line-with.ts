/** Matches a line that has all these codes, names and numbers, in any order and any wording. */
export function lineWith(...data: readonly (string | number)[]): RegExp {
  const escaped = data.map((one) => String(one).replace(/[\\^$.*+?()[\]{}|]/g, "\\$&"));
  return new RegExp(`^${escaped.map((one) => `(?=.*(?<!\\w)${one}(?!\\w))`).join("")}`, "m");
}
