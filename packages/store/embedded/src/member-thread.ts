// The worker thread of a durable member starts here.
import { type MessagePort, parentPort, workerData } from "node:worker_threads";
import { runMember } from "./run-member.ts";

void runMember(workerData, parentPort as MessagePort);
