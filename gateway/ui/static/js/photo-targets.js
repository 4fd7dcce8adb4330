// Delivers an uploaded photo to its place on a case: a checklist item, a draft's attachment field, or a message.
import { call, Refused } from "./requests.js";

// Refusals that mean the place is gone, as when the case moved on while the photo waited for a connection.
const MOVED_ON = ["ActionNotOpen", "NoSuchItem"];

const SENDERS = {
  checklist({ key, caseId, item, documentId, takenAt, place }) {
    const taken = [{ document_id: documentId, at: takenAt, ...place }];
    const delivery = { document_ids: [documentId], taken, confirmed: [] };
    return call("POST", `/cases/${caseId}/checklist/${item}`, delivery, `${key}-delivered`);
  },
  draft({ key, caseId, item, documentId }) {
    return call("POST", `/cases/${caseId}/form/files`, { field: item, document_id: documentId }, `${key}-attached`);
  },
  message({ key, caseId, documentId, caption }) {
    return call("POST", `/cases/${caseId}/messages`, { kind: "notice", text: caption, document_ids: [documentId] }, `${key}-message`);
  },
};

// Return the text of a message with a photo. Store it with the photo: a retry must send the same text.
export function captionOf(takenAt) {
  const when = new Date(takenAt).toLocaleString("nb", { dateStyle: "short", timeStyle: "short", timeZone: "Europe/Oslo" });
  return document.getElementById("photos").dataset.message.replace("@", when);
}

export async function deliverPhoto({ into = "checklist", ...photo }) {
  try {
    await SENDERS[into](photo);
  } catch (problem) {
    if (into === "message" || !(problem instanceof Refused && MOVED_ON.includes(problem.problem.code))) throw problem;
    await SENDERS.message({ caption: captionOf(photo.takenAt), ...photo });
  }
}
