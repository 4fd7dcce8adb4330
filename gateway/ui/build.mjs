// `npm run build`: one bundle per entry script and per library (decision 45).
// Modules shared by several scripts become separate chunks, so that their state exists only once.
import { readFileSync, rmSync, writeFileSync } from "node:fs";
import { build } from "esbuild";
import subsetFont from "subset-font";

const SHARED = "gateway/ui";
const LIBRARIES = ["openlayers", "prosemirror"];
const SCRIPTS = ["app", "addresses", "board", "case-map", "drawings", "editor", "folds", "job-search", "order-times", "organisation-names", "place", "queue", "redaction", "reports", "staff", "workbench"];
// Bundled without shared chunks, so that a page that is cached for offline use can name every file that it needs.
// It also keeps `attachments` from splitting the modules that it shares with `app` into chunks that every page loads.
const STANDALONE = ["attachments", "barcode-search", "notices", "passkeys", "quick-form"];
const options = { bundle: true, format: "esm", target: "es2022", outdir: "node_modules/.bundled", logLevel: "warning" };
const external = [...LIBRARIES, ...STANDALONE].map((name) => `./${name}.js`);

rmSync(options.outdir, { recursive: true, force: true });
await build({ ...options, entryPoints: LIBRARIES.map((name) => `${SHARED}/${name}.js`), minify: true });
await build({
  ...options,
  entryPoints: SCRIPTS.map((name) => `${SHARED}/static/js/${name}.js`),
  external,
  splitting: true,
  minify: true,
});
await build({ ...options, entryPoints: STANDALONE.map((name) => `${SHARED}/static/js/${name}.js`), external, minify: true });

// Only the weights and features that the pages use, which makes the font a third smaller.
const inter = readFileSync("node_modules/@fontsource-variable/inter/files/inter-latin-wght-normal.woff2");
const everyCharacter = String.fromCodePoint(...Array(0x2300).keys());
writeFileSync(`${options.outdir}/inter.woff2`, await subsetFont(inter, everyCharacter, {
  targetFormat: "woff2",
  variationAxes: { wght: { min: 400, max: 700 } },
  keepFeatures: ["kern", "tnum", "mark", "ccmp", "calt"],
}));
