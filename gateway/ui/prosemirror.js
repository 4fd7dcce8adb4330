// The parts of ProseMirror (MIT) that the editor uses. `npm run build` bundles only these.
export { baseKeymap, setBlockType, toggleMark } from "prosemirror-commands";
export { history, redo, undo } from "prosemirror-history";
export { keymap } from "prosemirror-keymap";
export {
  defaultMarkdownParser, defaultMarkdownSerializer, MarkdownParser, MarkdownSerializer, schema as markdown,
} from "prosemirror-markdown";
export { Schema } from "prosemirror-model";
export { liftListItem, splitListItem, wrapInList } from "prosemirror-schema-list";
export { EditorState } from "prosemirror-state";
export { EditorView } from "prosemirror-view";
export { default as MarkdownIt } from "markdown-it";
