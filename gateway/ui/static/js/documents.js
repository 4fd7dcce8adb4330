// Removes documents that the user may no longer see from the open page, even inside parts whose refresh is suspended
// while the user is typing.
export function removeHiddenDocuments() {
  document.body.addEventListener("htmx:oobAfterSwap", ({ detail }) => {
    // The list of visible documents is swapped last; before that it lacks newly added ones.
    if (detail.target.id !== "synlige") return;
    const list = document.getElementById("synlige");
    const shown = new Set(list.dataset.shown.split(" "));
    for (const part of document.querySelectorAll("[data-document]")) {
      if (!shown.has(part.dataset.document)) part.remove();
    }
  });
}
