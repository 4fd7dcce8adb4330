// Opens the folded sections that the user needs: the target of a link, and those marked `data-wide` on a wide screen.
const isWide = matchMedia("(min-width: 60rem)").matches;

function reveal(hash) {
  const target = document.getElementById(hash.slice(1));
  const closed = () => target?.closest("details:not([open])");
  if (!closed()) return;
  while (closed()) closed().open = true;
  target.scrollIntoView();
}

for (const fold of document.querySelectorAll("details[data-wide]")) {
  fold.open ||= isWide;
  delete fold.dataset.wide;
}
reveal(location.hash);
window.addEventListener("hashchange", () => reveal(location.hash));
// A second press on the same link fires no `hashchange`.
document.addEventListener("click", ({ target }) => {
  const link = target.closest?.("a[href^='#']");
  if (link) reveal(link.hash);
});
