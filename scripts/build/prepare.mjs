// Makes a fresh clone usable. npm runs this after `npm install` in a clone, and twice when it
// installs the package from Git. It leaves an existing build alone, because running tests may be
// using it.
import { build, install, isBuilt, isInstalled } from "./checkout.mjs";

const { _PACOTE_NO_PREPARE_, npm_config_global, npm_config_location, npm_config_install_links } =
  process.env;
const isFromGit = _PACOTE_NO_PREPARE_ !== undefined;
const isGlobal = npm_config_global === "true" || npm_config_location === "global";
// npm would report success, and leave a link to its temporary clone, which it then deletes.
if (isFromGit && isGlobal && npm_config_install_links !== "true") {
  console.error(
    "npm cannot install holdfast globally from Git with these options; add --install-links",
  );
  process.exit(1);
}

if (!isInstalled()) install();
if (!isBuilt()) build();
