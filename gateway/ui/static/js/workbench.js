// The staff case page: its main action, mentions in notes, and who else has the case open.
import { suggestColleagues } from "./mentions.js";
import { reportPresence } from "./presence.js";

const mainAction = () => document.querySelector("[data-main-action]");

// The button of an action that needs input opens its form while that is closed, and sends it while it is open.
function followForm() {
  const button = mainAction();
  if (!button?.form) return;
  // While the user fills in another action's form, the bar offers that form's button instead.
  const other = [...document.querySelectorAll(".moves details.more[open] > form")].find((each) => each !== button.form);
  const own = button.form.closest("details")?.open ? null : other?.querySelector(".actions > [type=submit]");
  Object.assign(document.querySelector("[data-open-action]"), { hidden: !own, textContent: own?.textContent, onclick: () => own.click() });
  button.hidden = Boolean(own);
  if (!button.dataset.sendsAs) return;
  const { open } = button.form.closest("details");
  button.name = open ? button.dataset.sendsAs : "open_form";
  button.textContent = open ? button.dataset.openLabel : button.dataset.closedLabel;
}

function press(event) {
  const pressed = event.target.closest?.("[data-main-action]");
  if (!pressed) return;
  followForm();
  if (pressed.name === "open_form") {
    event.preventDefault();
    pressed.form.closest("details").open = true;
    pressed.form.querySelector("input:not([type=hidden]), textarea").focus();
    return;
  }
  // The "next case" link knows the list that the user came from, if any.
  const list = new URLSearchParams(document.querySelector("[data-next]").search);
  if (list.size > 1) pressed[pressed.href ? "search" : "value"] = list;
}

document.addEventListener("click", press);
document.addEventListener("toggle", followForm, true);
followForm();
suggestColleagues(document.querySelector("[data-mentions]"));
reportPresence(document.querySelector("[data-presence]"));
