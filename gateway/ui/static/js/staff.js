// Enhancements for every page of the operator portal.
import { pickStandardTexts } from "./standard-texts.js";
import { showMenuCounts } from "./menu-counts.js";
import { watchKeys } from "./keys.js";

// A `details` element marked `data-dropdown` closes on Escape, and on a press or focus outside it.
function closeDropdowns() {
  const open = () => [...document.querySelectorAll("details[data-dropdown][open]")];
  const closeOthers = ({ target }) => {
    for (const dropdown of open()) if (!dropdown.contains(target)) dropdown.open = false;
  };
  document.addEventListener("click", closeOthers);
  document.addEventListener("keyup", (event) => { if (event.key === "Tab") closeOthers(event); });
  document.addEventListener("keydown", (event) => {
    if (event.key !== "Escape") return;
    for (const dropdown of open()) {
      dropdown.open = false;
      dropdown.querySelector("summary").focus();
    }
  });
}

closeDropdowns();
pickStandardTexts();
showMenuCounts();
watchKeys();
