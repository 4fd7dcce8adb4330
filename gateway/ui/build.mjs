// `npm run build`: one file for each script a page names, and for each library (decision 45).
// What two scripts share becomes a file of its own, so that its state exists once.
import { rmSync } from "node:fs";
import { build } from "esbuild";

const SHARED = "gateway/ui";
const LIBRARIES = ["openlayers", "prosemirror"];
const SCRIPTS = ["app", "addresses", "board", "case-map", "drawings", "editor", "place"];
const options = { bundle: true, format: "esm", target: "es2022", outdir: "node_modules/.bundled", logLevel: "warning" };

rmSync(options.outdir, { recursive: true, force: true });
await build({ ...options, entryPoints: LIBRARIES.map((name) => `${SHARED}/${name}.js`), minify: true });
await build({
  ...options,
  entryPoints: SCRIPTS.map((name) => `${SHARED}/static/js/${name}.js`),
  external: LIBRARIES.map((name) => `./${name}.js`),
  splitting: true,
});
