import { execFile } from "node:child_process";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";
import { expect, test } from "vitest";
import { requireTool } from "../../support/require-tool.ts";
import { ETCD_COMMAND_PATH } from "./etcd-members.ts";

const PROGRAM = fileURLToPath(new URL("../../clients/programs/envtest", import.meta.url));
/** Kubernetes' libraries take minutes to compile, even without optimization. */
const QUICK_BUILD = ["-mod=readonly", "-gcflags=all=-N -l -dwarf=false", "-ldflags=-s -w"];

test("envtest creates, watches and deletes an object through kube-apiserver", async (context) => {
  requireTool("go", context);
  requireTool("kube-apiserver", context);
  const env = {
    ...process.env,
    TEST_ASSET_ETCD: ETCD_COMMAND_PATH,
    TEST_ASSET_KUBE_APISERVER: "kube-apiserver",
    KUBEBUILDER_CONTROLPLANE_START_TIMEOUT: "3m",
    KUBEBUILDER_CONTROLPLANE_STOP_TIMEOUT: "3m",
  };

  const { stdout } = await promisify(execFile)("go", ["run", ...QUICK_BUILD, "."], {
    cwd: PROGRAM,
    env,
  });

  expect(stdout).toBe("conflict true\nADDED red\nMODIFIED blue\nDELETED blue\nleft 0\n");
});
