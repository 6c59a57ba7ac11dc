// node --import ./kill-at-step.mjs?step=N PROGRAM
// Kills the process before its Nth write, sync, rename or removal of a file. LevelDB's own calls do
// not count. With `step=before-fence` or `step=after-fence`, it kills around the rename of
// `format-1`. It does nothing if the file exists that the parameter `done` names.
import { existsSync, promises } from "node:fs";
import { syncBuiltinESMExports } from "node:module";

const parameters = new URL(import.meta.url).searchParams;
const step = parameters.get("step");
let calls = 0;
let isFenced = false;

function intercept(owner, name) {
  const original = owner[name];
  owner[name] = function (...args) {
    const isFence = name === "rename" && String(args[0]).endsWith("format-1");
    const isDue = { "before-fence": isFence, "after-fence": isFenced }[step];
    if (isDue ?? ++calls === Number(step)) process.kill(process.pid, "SIGKILL");
    const result = original.apply(this, args);
    if (!isFence) return result;
    return result.then(() => {
      isFenced = true;
    });
  };
}

if (!existsSync(parameters.get("done"))) {
  const file = await promises.open(new URL(import.meta.url));
  for (const name of ["write", "writev", "sync", "datasync"])
    intercept(Object.getPrototypeOf(file), name);
  await file.close();
  for (const name of ["rename", "rm", "writeFile"]) intercept(promises, name);
  syncBuiltinESMExports();
}
