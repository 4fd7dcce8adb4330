// After a refused form the problem is read first.
export function focusProblem() {
  const problem = document.querySelector("[data-focus]");
  if (problem) problem.focus();
}

// The address is that of the form's page again: a reload, or a tab that is opened anew, shows the page.
export function returnToPage() {
  if (!document.body.hasAttribute("data-refused") || !document.referrer) return;
  const page = new URL(document.referrer);
  if (page.origin === location.origin) history.replaceState(null, "", page.pathname + page.search);
}
