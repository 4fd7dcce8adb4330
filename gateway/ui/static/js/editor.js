// A rich text editor on top of a textarea. The textarea holds the Markdown that is submitted, and is edited directly
// when JavaScript is off.
import {
  baseKeymap, defaultMarkdownParser, defaultMarkdownSerializer, EditorState, EditorView, history, keymap, liftListItem, markdown,
  MarkdownIt, MarkdownParser, MarkdownSerializer, redo, Schema, setBlockType, splitListItem, toggleMark, undo, wrapInList,
} from "./prosemirror.js";
import { addPictures } from "./editor-pictures.js";

const LABELS = document.querySelector("[data-editor]")?.dataset ?? {};
const FREEZE = "{{freeze}}";
const PICTURE = /^!\[([^\]]*)\]\(bilde:([\w-]+)\)$/;
const BULLET = /^\s*[•·▪◦‣\uf0b7]\s*/gm; // bullet characters in lists pasted from Word
const LOWEST = 3; // pasted headings from this level down become subheadings
const WHOLE = { contenteditable: "false" };

// Return an image's URL. `skjerm-` screenshots are built into the manual; other images are uploaded files.
const sourceOf = (id) => (id.startsWith("skjerm-") ? `/api/v1/manual-pictures/${id}` : `/api/v1/public-files/${id}/picture`);

const heading = {
  ...markdown.spec.nodes.get("heading"), content: "inline*",
  parseDOM: [1, 2, 3, 4, 5, 6].map((level) => ({ tag: `h${level}`, attrs: { level: level < LOWEST ? 1 : 2 } })),
  toDOM: (node) => [`h${Math.min(node.attrs.level + 1, 6)}`, 0],
};
const picture = {
  group: "block", atom: true, attrs: { id: {}, alt: { default: "" } },
  parseDOM: [{ tag: "figure[data-picture]", getAttrs: (figure) => ({ id: figure.dataset.picture, alt: figure.firstChild?.alt ?? "" }) }],
  toDOM: ({ attrs }) => ["figure", { ...WHOLE, "data-picture": attrs.id }, ["img", { src: sourceOf(attrs.id), alt: attrs.alt }]],
};
const freeze = {
  group: "block", atom: true,
  parseDOM: [{ tag: "div[data-marks-freeze]" }],
  toDOM: () => ["div", { ...WHOLE, class: "marks-freeze", "data-marks-freeze": "" }, LABELS.freeze],
};
const schema = new Schema({
  nodes: markdown.spec.nodes.remove("image").update("heading", heading).append({ picture, freeze }),
  marks: markdown.spec.marks,
});
const { bullet_list: bullets, list_item: point, ordered_list: numbers, paragraph } = schema.nodes;

// Markdown block rule for images and freeze placeholders, each of which must be on its own line.
function standaloneBlockRule(state, line, _last, silent) {
  const written = state.src.slice(state.bMarks[line] + state.tShift[line], state.eMarks[line]).trim();
  const [, alt, id] = written.match(PICTURE) ?? [];
  if (!id && written !== FREEZE) return false;
  if (silent) return true;
  const token = state.push(id ? "picture" : "freeze", "", 0);
  if (id) token.attrs = [["alt", alt], ["id", id]];
  state.line = line + 1;
  return true;
}

// Tables are parsed only so that loading fails: the editor has no table support, and leaves such texts alone.
const reader = new MarkdownIt("commonmark", { html: false }).enable("table");
reader.block.ruler.before("paragraph", "apart", standaloneBlockRule, { alt: ["paragraph"] });
const { image: _image, ...tokens } = defaultMarkdownParser.tokens;
const parser = new MarkdownParser(schema, reader, {
  ...tokens,
  picture: { node: "picture", getAttrs: (token) => ({ id: token.attrGet("id"), alt: token.attrGet("alt") }) },
  freeze: { node: "freeze" },
});
const own = (words) => (state, node) => { state.write(words(node.attrs)); state.closeBlock(node); };
const writer = new MarkdownSerializer(
  { ...defaultMarkdownSerializer.nodes, picture: own(({ id, alt }) => `![${alt.replace(/[[\]]/g, "")}](bilde:${id})`), freeze: own(() => FREEZE) },
  defaultMarkdownSerializer.marks,
);

const inside = (state, type, attrs = {}) => {
  const { $from } = state.selection;
  for (let depth = $from.depth; depth; depth -= 1) if ($from.node(depth).hasMarkup(type, { ...$from.node(depth).attrs, ...attrs })) return true;
  return false;
};
const marked = (state, mark) => {
  const { empty, from, to, $from } = state.selection;
  return empty ? Boolean(mark.isInSet(state.storedMarks ?? $from.marks())) : state.doc.rangeHasMark(from, to, mark);
};
const put = (node) => (state, dispatch) => { dispatch?.(state.tr.replaceSelectionWith(node).scrollIntoView()); return true; };
// Insert a block after the current paragraph or list, never inside it. An empty paragraph is replaced.
const insertBlock = (node) => (state, dispatch) => {
  const { $from, to } = state.selection;
  const end = $from.depth ? $from.after(1) : to;
  const start = $from.depth === 1 && !$from.parent.content.size ? $from.before(1) : end;
  dispatch?.(state.tr.replaceWith(start, end, [node, paragraph.create()]).scrollIntoView());
  return true;
};
const block = (level) => ({
  is: (state) => inside(state, schema.nodes.heading, { level }),
  run: (state, dispatch) => (inside(state, schema.nodes.heading, { level }) ? setBlockType(paragraph) : setBlockType(schema.nodes.heading, { level }))(state, dispatch),
});
const list = (type) => ({
  is: (state) => inside(state, type),
  run: (state, dispatch) => (inside(state, type) ? liftListItem(point) : wrapInList(type))(state, dispatch),
});
const mark = (type) => ({ is: (state) => marked(state, type), run: toggleMark(type) });
const TOOLS = {
  heading: block(1), subheading: block(2), strong: mark(schema.marks.strong), em: mark(schema.marks.em),
  bullets: list(bullets), numbers: list(numbers), freeze: { run: insertBlock(schema.nodes.freeze.create()) }, undo: { run: undo }, redo: { run: redo },
};
const KEYS = {
  "Mod-b": TOOLS.strong.run, "Mod-i": TOOLS.em.run, "Mod-z": undo, "Mod-y": redo, "Shift-Mod-z": redo,
  Enter: splitListItem(point), "Shift-Enter": put(schema.nodes.hard_break.create()),
};

function read(text) {
  return EditorState.create({ doc: parser.parse(text.replace(BULLET, "- ")), plugins: [history(), keymap(KEYS), keymap(baseKeymap)] });
}

// Convert pasted tables to one paragraph per row. The editor has no tables, and would run the cells together.
function withoutTables(pasted) {
  const page = new DOMParser().parseFromString(pasted, "text/html");
  const tables = page.querySelectorAll("table");
  for (const table of tables) {
    table.replaceWith(...[...table.rows].map((row) => {
      const cells = [...row.cells].map((cell) => cell.textContent.replace(/\s+/g, " ").trim());
      return Object.assign(page.createElement("p"), { textContent: cells.filter(Boolean).join(" – ") });
    }));
  }
  return tables.length ? page.body.innerHTML : pasted;
}

// Make the toolbar one tab stop, with arrow keys between the buttons (ARIA Authoring Practices, toolbar).
function addToolbarKeys(bar) {
  const buttons = [...bar.querySelectorAll("button")];
  const choose = (chosen) => { for (const button of buttons) button.tabIndex = button === chosen ? 0 : -1; };
  choose(buttons[0]);
  bar.addEventListener("focusin", ({ target }) => choose(target));
  bar.addEventListener("keydown", (event) => {
    const step = { ArrowRight: 1, ArrowLeft: -1 }[event.key];
    if (!step) return;
    event.preventDefault();
    buttons.at((buttons.indexOf(document.activeElement) + step) % buttons.length).focus();
  });
}

function addLinks(box, view) {
  const [link, address] = [box.querySelector("[data-link]"), box.querySelector("[data-link] input")];
  const type = schema.marks.link;
  const there = () => view.state.selection.$from.marks().find((each) => each.type === type);
  const close = () => { link.hidden = true; view.focus(); };
  box.querySelector("[data-tool=link]").addEventListener("click", () => {
    link.hidden = !link.hidden;
    address.value = there()?.attrs.href ?? "";
    if (!link.hidden) address.focus();
  });
  const set = () => {
    const href = /^(https?:\/\/|mailto:|\/)/.test(address.value) ? address.value : `https://${address.value}`;
    const { state } = view, { empty, from, to } = state.selection;
    if (!address.value) view.dispatch(state.tr.removeMark(from, to, type));
    else if (empty) view.dispatch(state.tr.replaceSelectionWith(schema.text(address.value, [type.create({ href })]), false));
    else view.dispatch(state.tr.addMark(from, to, type.create({ href })));
    close();
  };
  link.querySelector("button").addEventListener("click", set);
  address.addEventListener("keydown", (event) => {
    if (event.key === "Escape") close();
    if (event.key !== "Enter") return;
    event.preventDefault(); // Enter would submit the form
    set();
  });
}

function edit(box) {
  const field = box.querySelector("textarea");
  let written = field.value, state;
  try { state = read(written); } catch { return; } // unsupported Markdown: leave the plain textarea
  const bar = box.querySelector("[role=toolbar]");
  const show = () => {
    for (const button of bar.querySelectorAll("[aria-pressed]")) button.setAttribute("aria-pressed", TOOLS[button.dataset.tool].is(view.state));
  };
  const view = new EditorView({ mount: field.parentElement.appendChild(document.createElement("div")) }, {
    state,
    transformPastedHTML: withoutTables,
    attributes: { class: "text", id: field.id, lang: field.lang, role: "textbox", "aria-multiline": "true", ...described(field) },
    dispatchTransaction(change) {
      view.updateState(view.state.apply(change));
      show();
      if (!change.docChanged) return;
      written = field.value = writer.serialize(view.state.doc);
      field.dispatchEvent(new Event("input", { bubbles: true }));
    },
  });
  const label = document.querySelector(`label[for="${field.id}"]`);
  label.id = `${field.id}-label`;
  label.addEventListener("click", () => view.focus());
  field.removeAttribute("id");
  field.hidden = true;
  bar.hidden = false;
  bar.addEventListener("click", ({ target }) => {
    const tool = TOOLS[target.closest("button")?.dataset.tool];
    if (!tool) return;
    tool.run(view.state, view.dispatch, view);
    view.focus();
  });
  addToolbarKeys(bar);
  addLinks(box, view);
  addPictures(box, field.form, (attrs) => {
    insertBlock(schema.nodes.picture.create(attrs))(view.state, view.dispatch);
    view.focus();
  });
  // Reload the editor when saved input is restored into the textarea.
  field.form.addEventListener("change", () => {
    if (field.value !== written) view.updateState(read(written = field.value));
  });
  show();
}

function described(field) {
  const names = ["aria-describedby", "aria-invalid"].filter((name) => field.hasAttribute(name));
  return { "aria-labelledby": `${field.id}-label`, ...Object.fromEntries(names.map((name) => [name, field.getAttribute(name)])) };
}

for (const box of document.querySelectorAll("[data-editor]")) edit(box);
