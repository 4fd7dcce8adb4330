// Remembers the case list's tab, filters and order, for the "back" and "next case" links on a case page.
const LIST = "list";
const FOLLOWING = "following";

export function rememberList() {
  try {
    if (document.querySelector("main [data-list]")) sessionStorage.setItem(LIST, location.pathname + location.search);
    const left = sessionStorage.getItem(LIST);
    const back = document.querySelector(".crumbs a");
    if (left && back?.getAttribute("href") === left.split("?")[0]) back.href = left;
    const next = document.querySelector("[data-next]");
    if (left && next) next.search = addressOfNext(new URLSearchParams(left.split("?")[1]), next);
    document.addEventListener("click", rememberFollowing);
  } catch { /* storage may be blocked: the links then open the unfiltered list */ }
}

function rememberFollowing(event) {
  const opened = event.target.closest?.("[data-list] a.cover");
  if (!opened) return;
  const listed = [...opened.closest("ul, table").querySelectorAll("a.cover")].map((link) => link.pathname.split("/").pop());
  sessionStorage.setItem(FOLLOWING, listed.join(" "));
}

function addressOfNext(list, link) {
  const here = new URLSearchParams(link.search).get("sak");
  const listed = (sessionStorage.getItem(FOLLOWING) ?? "").split(" ");
  list.set("sak", here);
  for (const each of listed.slice(listed.indexOf(here) + 1)) list.append("etter", each);
  return list;
}
