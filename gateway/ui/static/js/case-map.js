// The map of a case. Loads the GeoJSON URLs in `data-drawings` when the map scrolls into view.
async function fetchJson(address) {
  const answer = await fetch(address, { headers: { Accept: "application/json" }, credentials: "same-origin" });
  if (!answer.ok) throw new Error(`${answer.status}`);
  return answer.json();
}

// Show the clicked feature beside the map: its label, or a link if it is a nearby case.
function showFeature(status, { kind, case_id: id, number, label, drawn, code }) {
  status.textContent = kind === "nearby" ? "" : drawn?.[document.documentElement.lang] ?? label ?? code;
  if (kind !== "nearby") return;
  const link = document.createElement("a");
  link.href = `/saker/${encodeURIComponent(id)}`;
  link.textContent = `${number}, ${label}`;
  status.append(link);
}

async function draw(box) {
  const status = box.parentElement.querySelector("[data-chosen]");
  try {
    const [{ featureMap }, ...drawings] = await Promise.all([import("./map.js"), ...box.dataset.drawings.split(" ").filter(Boolean).map(fetchJson)]);
    featureMap(box, drawings, (facts) => showFeature(status, facts));
  } catch {
    box.hidden = box.parentElement.querySelector("[data-with-map]").hidden = true;
    status.textContent = box.dataset.away;
  }
}

const seen = new IntersectionObserver((entries) => {
  for (const entry of entries.filter((each) => each.isIntersecting)) {
    seen.unobserve(entry.target);
    draw(entry.target);
  }
});
for (const box of document.querySelectorAll("[data-drawings]")) seen.observe(box);
