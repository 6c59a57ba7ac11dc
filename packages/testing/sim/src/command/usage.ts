/** An invalid option. */
export class UsageError extends Error {}

export function wholeNumber(name: string, text: string, min: number, max: number): number {
  const value = /^\d+$/.test(text) ? Number(text) : Number.NaN;
  if (value >= min && value <= max) return value;
  throw new UsageError(`${name} expects an integer from ${min} to ${max}, got "${text}"`);
}
