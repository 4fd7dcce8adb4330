// A position input, set by geolocation, by clicking on a map, or by typing coordinates.
const DIGITS = 5; // decimals, for about one metre's precision
const DEGREES = "(-?\\d{1,3}(?:[.,]\\d+)?)°?(?:\\s?[NEØ])?";
const POSITION = new RegExp(`^(?![^N]*[EØ].*N)${DEGREES}\\s*(?:[;,]\\s*|\\s)${DEGREES}$`); // latitude first; the server accepts more formats
const POSITION_OPTIONS = { enableHighAccuracy: true, timeout: 15000, maximumAge: 10000 };
const drawn = new WeakMap();

function fieldOf(spot) {
  return spot.querySelector("[data-position]");
}

function pointOf(spot) {
  const found = POSITION.exec(fieldOf(spot).value.trim());
  return found && found.slice(1).map((part) => Number(part.replace(",", ".")));
}

function showStatus(spot, words) {
  spot.querySelector("[data-placed]").textContent = words;
}

function put(spot, lat, lon, words) {
  const field = fieldOf(spot);
  field.value = `${lat.toFixed(DIGITS)}, ${lon.toFixed(DIGITS)}`;
  field.dispatchEvent(new Event("change", { bubbles: true }));
  showStatus(spot, words);
}

async function openMap(spot) {
  const box = spot.querySelector("[data-map]");
  if (!box.hidden) return;
  const show = (is) => { for (const part of spot.querySelectorAll("[data-map], [data-with-map]")) part.hidden = !is; };
  const button = spot.querySelector("[data-show-map]");
  show(true);
  button.hidden = true;
  try {
    const { pointMap } = await import("./map.js");
    drawn.set(spot, pointMap(box, (lat, lon) => {
      put(spot, lat, lon, box.dataset.moved);
      spot.dispatchEvent(new Event("pointed", { bubbles: true }));
    }));
    drawn.get(spot)(pointOf(spot));
  } catch {
    show(false);
    button.hidden = false;
    showStatus(spot, box.dataset.away);
  }
}

function follow(spot) {
  const point = pointOf(spot);
  if (point && "opens" in spot.dataset) openMap(spot);
  drawn.get(spot)?.(point);
}

function useDevicePosition(spot, labels) {
  showStatus(spot, labels.asking);
  navigator.geolocation.getCurrentPosition(
    ({ coords }) => {
      put(spot, coords.latitude, coords.longitude, labels.found.replace("@", Math.ceil(coords.accuracy)));
      spot.dispatchEvent(new Event("located", { bubbles: true }));
    },
    () => showStatus(spot, labels.refused),
    POSITION_OPTIONS,
  );
}

document.addEventListener("click", (event) => {
  const button = event.target.closest("[data-here], [data-show-map]");
  const spot = button?.closest("[data-spot]");
  if (!spot) return;
  if ("here" in button.dataset) useDevicePosition(spot, button.dataset);
  else openMap(spot).then(() => spot.querySelector("[data-map]").focus());
});
document.addEventListener("change", (event) => {
  const spot = event.target.closest?.("[data-spot]");
  if (spot) follow(spot);
});
document.querySelectorAll("[data-spot]").forEach(follow);
