// The duty centre's wall board: elapsed times, an alarm sound for new critical incidents, and a notice with the age of
// the data when the server is unreachable.
import { refresh } from "./refreshing.js";

const REFRESH_MS = 15_000;
const STALE_MS = 30_000;
const REPEAT_MS = 30_000;
const WITH_SOUND = "#lyd";
const INTERACTION_EVENTS = ["pointerdown", "keydown"];
const TONES = [880, 660, 880, 660];
const notice = document.getElementById("alder");
const button = document.getElementById("lyd");
let sound = null;
let shown = "";
let fetchedAt = Date.now();
let clockOffset = 0; // milliseconds that the server's clock is ahead of the browser's
let announced = new Set();
let alarmedAt = 0;

const clock = (at) => new Intl.DateTimeFormat("nb-NO", { hour: "2-digit", minute: "2-digit" }).format(at);

// Format the elapsed time with units, since 06:27 would be read as a time of day.
function elapsed(since) {
  const seconds = Math.max(0, Math.floor((Date.now() + clockOffset - Date.parse(since)) / 1000));
  const [hour, minute, second] = [Math.floor(seconds / 3600), Math.floor(seconds / 60) % 60, seconds % 60];
  const parts = Object.entries(hour ? { hour, minute } : minute ? { minute, second } : { second });
  return parts.map(([unit, count]) => count.toLocaleString(document.documentElement.lang, { style: "unit", unit })).join(" ");
}

function playAlarm() {
  alarmedAt = Date.now();
  TONES.forEach((tone, number) => {
    const voice = new OscillatorNode(sound, { type: "square", frequency: tone });
    const volume = new GainNode(sound, { gain: 0.2 });
    voice.connect(volume).connect(sound.destination);
    voice.start(sound.currentTime + number * 0.25);
    voice.stop(sound.currentTime + number * 0.25 + 0.2);
  });
}

// Sound the alarm for a new critical incident, and repeat it until the incident is acknowledged.
function alarmIfCritical(board) {
  const critical = [...board.querySelectorAll('[data-severity="1"][data-untaken]')].map((each) => each.dataset.untaken);
  const isNew = critical.some((reference) => !announced.has(reference));
  announced = new Set(critical);
  if (sound && critical.length && (isNew || Date.now() - alarmedAt > REPEAT_MS)) playAlarm();
}

function tick() {
  const board = document.getElementById("tavle");
  if (board.dataset.at !== shown) {
    shown = board.dataset.at;
    fetchedAt = Date.now();
    clockOffset = Date.parse(shown) - fetchedAt;
  }
  for (const time of board.querySelectorAll("[data-since]")) time.textContent = elapsed(time.dateTime);
  const isOld = Date.now() - fetchedAt > STALE_MS;
  notice.hidden = !isOld;
  if (isOld) {
    const words = notice.dataset.words.replace("@", clock(fetchedAt));
    if (notice.textContent !== words) notice.textContent = words;
  }
  alarmIfCritical(board);
}

function turnOn() {
  sound ??= new AudioContext();
  sound.resume();
  history.replaceState(null, "", WITH_SOUND);
  button.setAttribute("aria-pressed", "true");
  button.querySelector("span").textContent = button.dataset.on;
  playAlarm();
}

// After a reload, most browsers allow audio only once the user has interacted with the page.
function turnOnAgain() {
  for (const use of INTERACTION_EVENTS) document.removeEventListener(use, turnOnAgain);
  turnOn();
}

button.addEventListener("click", turnOn);
if (location.hash === WITH_SOUND) {
  sound = new AudioContext();
  if (sound.state === "running") turnOn();
  else for (const use of INTERACTION_EVENTS) document.addEventListener(use, turnOnAgain);
}
setInterval(tick, 1000);
setInterval(() => refresh("#tavle"), REFRESH_MS);
tick();
