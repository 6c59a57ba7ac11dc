// Installs the dependencies of all packages in the workspace.
import { install } from "./checkout.mjs";

install();
