// Move the focus to the error summary of a rejected form.
export function focusProblem() {
  const problem = document.querySelector("[data-focus]");
  if (problem) problem.focus();
}

// After a rejected form, restore the URL of the form's page, so that a reload or a reopened tab shows that page.
export function returnToPage() {
  if (!document.body.hasAttribute("data-refused") || !document.referrer) return;
  const page = new URL(document.referrer);
  if (page.origin === location.origin) history.replaceState(null, "", page.pathname + page.search);
}
