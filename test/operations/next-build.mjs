// The `holdfast` command of a later build, with a second feature level. An existing operation plays the part of a new one.
import { BUILD_LEVELS } from "../../packages/replica/dist/levels/member-levels.js";

BUILD_LEVELS.newest += 1;
BUILD_LEVELS.operations["lease-grant"] = BUILD_LEVELS.newest;
await import("../../packages/cli/dist/main.js");
