// `npm run build`: one bundle per entry script and per library (decision 45).
// Modules shared by several scripts become separate chunks, so that their state exists only once.
import { rmSync } from "node:fs";
import { build } from "esbuild";

const SHARED = "gateway/ui";
const LIBRARIES = ["openlayers", "prosemirror"];
const SCRIPTS = ["app", "addresses", "board", "case-map", "drawings", "editor", "place", "queue", "reports", "staff", "workbench"];
const options = { bundle: true, format: "esm", target: "es2022", outdir: "node_modules/.bundled", logLevel: "warning" };

rmSync(options.outdir, { recursive: true, force: true });
await build({ ...options, entryPoints: LIBRARIES.map((name) => `${SHARED}/${name}.js`), minify: true });
await build({
  ...options,
  entryPoints: SCRIPTS.map((name) => `${SHARED}/static/js/${name}.js`),
  external: LIBRARIES.map((name) => `./${name}.js`),
  splitting: true,
});
