// The main script: progressive enhancements for all pages. Every form also works without JavaScript.
import { openMenuWhenWide } from "./menu.js";
import { countDown } from "./countdown.js";
import { countCharacters, watchLimits } from "./counter.js";
import { copyOnPress } from "./copy.js";
import { fillOldMeter } from "./meter-lookup.js";
import { listen } from "./events.js";
import { watchIdle } from "./idle.js";
import { watchForm } from "./autosave.js";
import { showConditionalFields } from "./conditions.js";
import { repeatGroups } from "./repeat.js";
import { takeFiles } from "./upload.js";
import { purgeAccepted } from "./device.js";
import { saveInputOnChange, restoreFromOtherTabs, showOrphanedInput } from "./putback.js";
import { sendSafely, watchConnection } from "./send.js";
import { sendUrgently, watchUnsent } from "./urgent.js";
import { cachePages } from "./kept-pages.js";
import { offerInstallation } from "./install.js";
import { clearOnLogout } from "./logout.js";
import { focusProblem, returnToPage } from "./refused.js";
import { planWeek } from "./week.js";
import { removeHiddenDocuments } from "./documents.js";
import { rememberList } from "./back.js";
import { takePhotos, watchPhotos } from "./photos.js";
import { showChosenPictures } from "./preview.js";
import { watchNotices } from "./notices-waiting.js";
import { setUpViewer } from "./viewer.js";

function enhance(root) {
  countDown(root);
  showConditionalFields(root);
  repeatGroups(root);
  takeFiles(root);
  watchForm(root);
  sendUrgently(root); // must come first: later submit handlers skip events that it has handled
  sendSafely(root);
  saveInputOnChange(root);
  planWeek(root);
  takePhotos(root);
  showChosenPictures(root);
  countCharacters(root);
}

openMenuWhenWide();
rememberList();
returnToPage();
purgeAccepted();
watchLimits();
enhance(document);
showOrphanedInput();
restoreFromOtherTabs();
watchConnection();
document.querySelector("form[data-send-now]")?.requestSubmit();
focusProblem();
removeHiddenDocuments();
listen();
copyOnPress();
fillOldMeter();
watchIdle();
watchPhotos();
setUpViewer();
watchUnsent();
watchNotices();
cachePages();
offerInstallation();
clearOnLogout();
document.body.addEventListener("htmx:after:process", ({ target }) => {
  if (target !== document.body) enhance(target);
});
