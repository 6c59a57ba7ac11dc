import { type Settle, settling } from "../index.ts";

export const settle: Settle = settling({ tick: process.nextTick, turn: setImmediate });
