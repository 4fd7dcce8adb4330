// Adds a drawing map below each line or area field. The map's code is loaded when it scrolls into view.
function fieldOf(outline) {
  return document.getElementById(outline.dataset.outline);
}

function settingsOf(outline) {
  return { text: fieldOf(outline).value, shape: outline.dataset.shape, system: outline.dataset.system, zone: Number(outline.dataset.utmZone) };
}

async function open(box) {
  const outline = box.closest("[data-outline]");
  const others = [...document.querySelectorAll("[data-outline]")].filter((each) => each !== outline && fieldOf(each));
  try {
    const { drawingMap } = await import("./draw.js");
    drawingMap(box, fieldOf(outline), settingsOf(outline), others.map(settingsOf), outline.querySelectorAll("[data-tool]"));
  } catch {
    outline.replaceChildren(box.dataset.away);
  }
}

const seen = new IntersectionObserver((entries) => {
  for (const entry of entries.filter((each) => each.isIntersecting)) {
    seen.unobserve(entry.target);
    open(entry.target);
  }
});
for (const box of document.querySelectorAll("[data-outline] [data-map]")) seen.observe(box);
