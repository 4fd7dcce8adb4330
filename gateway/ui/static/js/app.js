// The main script: progressive enhancements for all pages. Every form also works without JavaScript.
import { openMenuWhenWide } from "./menu.js";
import { countDown } from "./countdown.js";
import { countCharacters, watchLimits } from "./counter.js";
import { listen } from "./events.js";
import { watchIdle } from "./idle.js";
import { watchForm } from "./autosave.js";
import { showFittingFields } from "./conditions.js";
import { repeatGroups } from "./repeat.js";
import { takeFiles } from "./upload.js";
import { lookUpFirm } from "./lookup.js";
import { forgetTaken } from "./device.js";
import { keepTyped, putBackFromOtherTabs, showWhatHasNoForm } from "./putback.js";
import { sendSafely, watchLine } from "./send.js";
import { sendUrgently, watchUnsent } from "./urgent.js";
import { keepPages } from "./kept-pages.js";
import { offerPasskeys } from "./passkeys.js";
import { focusProblem, returnToPage } from "./refused.js";
import { planWeek } from "./week.js";
import { dropUnseen } from "./documents.js";
import { rememberList } from "./back.js";
import { takePhotos, watchPhotos } from "./photos.js";
import { showChosenPictures } from "./preview.js";
import { seeDocuments } from "./viewer.js";

function enliven(root) {
  countDown(root);
  showFittingFields(root);
  repeatGroups(root);
  takeFiles(root);
  watchForm(root);
  lookUpFirm(root);
  offerPasskeys(root);
  sendUrgently(root); // must come first: later submit handlers skip events that it has handled
  sendSafely(root);
  keepTyped(root);
  planWeek(root);
  takePhotos(root);
  showChosenPictures(root);
  countCharacters(root);
}

openMenuWhenWide();
rememberList();
returnToPage();
forgetTaken();
watchLimits();
enliven(document);
showWhatHasNoForm();
putBackFromOtherTabs();
watchLine();
document.querySelector("form[data-send-now]")?.requestSubmit();
focusProblem();
dropUnseen();
listen();
watchIdle();
watchPhotos();
seeDocuments();
watchUnsent();
keepPages();
document.body.addEventListener("htmx:load", (event) => {
  if (event.detail.elt !== document.body) enliven(event.detail.elt);
});
