// Removes documents that the user may no longer see from the open page, even inside parts whose refresh is suspended
// while the user is typing.
export function removeHiddenDocuments() {
  document.body.addEventListener("htmx:after:settle", ({ target }) => {
    // Wait for the list of visible documents, which htmx swaps in last. The old list lacks newly added documents.
    if (target.id !== "synlige") return;
    const shown = new Set(target.dataset.shown.split(" "));
    for (const part of document.querySelectorAll("[data-document]")) {
      if (!shown.has(part.dataset.document)) part.remove();
    }
  });
}
