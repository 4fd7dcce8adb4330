// Buttons that copy a field to the clipboard. If the browser refuses, the text is left selected.
export function copyOnPress() {
  for (const button of document.querySelectorAll("[data-copies]")) {
    button.addEventListener("click", () => {
      const field = document.getElementById(button.dataset.copies);
      field.select();
      navigator.clipboard.writeText(field.value).then(() => { button.textContent = button.dataset.done; }, () => {});
    });
  }
}
