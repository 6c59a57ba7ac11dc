import { type Settle, settling } from "../src/index.ts";

export const settle: Settle = settling({ tick: process.nextTick, turn: setImmediate });
