// Holdfast loads a worker thread and a native module from its own directory.
export default { serverExternalPackages: ["holdfast"] };
