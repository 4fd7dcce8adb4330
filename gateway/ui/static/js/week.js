// Drag and drop of orders to another day or crew in the week plan. The order's page is the keyboard alternative.
import { call, Refused } from "./requests.js";

let dragged = null;

async function drop(cell) {
  const { day, crew } = cell.dataset;
  const times = dragged.dataset;
  if ("asks" in times) { // the order's page says who will be told, before anything is sent
    location.assign(`/bestillinger/${times.order}?${new URLSearchParams({ dag: day, lag: crew })}#ny-tid`);
    return;
  }
  const wanted = { date: day, from: times.from, to: times.to };
  try {
    await call("POST", `/orders/${times.order}/actions/move`, {
      wanted,
      crew,
      version_token: times.token,
    });
    location.reload();
  } catch (problem) {
    const status = document.querySelector("[data-week-said]");
    const refusal = problem instanceof Refused ? problem.problem : {};
    status.textContent = refusal.errors?.[0]?.message ?? refusal.title ?? status.dataset.failed;
  }
}

export function planWeek(root) {
  const week = root.querySelector("[data-week]");
  if (!week) return;
  week.addEventListener("dragstart", (event) => {
    dragged = event.target.closest("[data-order]");
    event.dataTransfer.effectAllowed = "move";
  });
  for (const cell of week.querySelectorAll("[data-day]")) {
    cell.addEventListener("dragover", (event) => {
      event.preventDefault();
      cell.classList.add("over");
    });
    cell.addEventListener("dragleave", () => cell.classList.remove("over"));
    cell.addEventListener("drop", (event) => {
      event.preventDefault();
      cell.classList.remove("over");
      if (dragged && dragged.closest("[data-day]") !== cell) drop(cell);
    });
  }
}
