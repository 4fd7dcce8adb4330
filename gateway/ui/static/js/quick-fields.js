// The one-page form's fields: which one is next, which are missing, and the summary of the folded ones.
const ENTERED = "input:not([type=hidden]), textarea, select";

const inputsOf = (form, name) => [...form.elements].filter((input) => input.name === name && !input.disabled);
const isAnswered = (input) => (input.matches("[type=checkbox], [type=radio]") ? input.checked : input.value.trim());

// Focus the next empty field or camera button after `from`, or else the send button.
export function focusNext(form, from) {
  const follows = (input) => from.compareDocumentPosition(input) & Node.DOCUMENT_POSITION_FOLLOWING;
  const isEmpty = (input) => input.offsetParent && !input.closest("[data-property]") && !inputsOf(form, input.name).some(isAnswered);
  const next = [...form.querySelectorAll(`[data-asked] :is(${ENTERED})`)].find((input) => follows(input) && isEmpty(input));
  (next ?? form.querySelector(".send button")).focus();
}

function isMissing(form, part) {
  if (!part.dataset.missing || part.querySelector("[data-shown-when][hidden], [data-kept] li")) return false;
  if (part.matches(".line:has(.optional:not([hidden]))")) return false;
  const { photosOf } = part.dataset;
  const inputs = photosOf ? form.querySelectorAll(`[name="${photosOf}"], [name^="${photosOf}.files"]`) : part.querySelectorAll(`.field :is(${ENTERED})`);
  return ![...inputs].some(isAnswered);
}

// Remove the marks of `markMissing` from the fields that have been answered since.
export function unmarkAnswered(form) {
  for (const line of form.querySelectorAll("[data-local]")) {
    if (isMissing(form, line.closest("[data-missing]"))) continue;
    const input = line.parentElement.querySelector("[aria-errormessage]");
    for (const name of ["aria-invalid", "aria-errormessage"]) input?.removeAttribute(name);
    line.parentElement.removeAttribute("data-wrong");
    line.remove();
  }
}

// Open the folded fields that need an answer, such as the reason for a larger meter.
export function unfoldMissing(form) {
  for (const line of form.querySelectorAll("details.line")) {
    if (isMissing(form, line)) line.open = line.parentElement.open = true;
  }
}

// Mark the required fields that are empty and focus the first, since a refusal may take hours to arrive offline.
// Returns whether there are any.
export function markMissing(form) {
  const missing = [...form.querySelectorAll("[data-missing]")].filter((part) => isMissing(form, part));
  unfoldMissing(form);
  const targets = missing.map((part) => {
    const field = part.querySelector(".field:not(.properties)") ?? part;
    const input = field.querySelector(ENTERED);
    if (!field.hasAttribute("data-wrong")) {
      const line = form.querySelector("[data-wrong-line]").content.firstElementChild.cloneNode(true);
      Object.assign(line, { id: `${input?.id || field.id}-missing`, role: "alert" }).querySelector("span").textContent = part.dataset.missing;
      field.insertBefore(line, field.querySelector(":scope > :not(label, legend, .help)"));
      field.toggleAttribute("data-wrong");
      input?.setAttribute("aria-invalid", "true");
      input?.setAttribute("aria-errormessage", line.id);
    }
    return input ?? field;
  });
  targets[0]?.focus();
  return targets.length > 0;
}

function textOf(input) {
  if (input.matches("[type=checkbox], [type=radio]")) return input.closest("label").textContent.trim();
  if (input.options) return input.selectedOptions[0].textContent;
  return input.type === "date" ? input.value.split("-").reverse().join(".") : input.value.trim();
}

export function summarise(form) {
  for (const line of form.querySelectorAll("[data-answer]")) {
    const texts = inputsOf(form, line.dataset.answer).filter((input) => !input.closest("[data-kept]") && isAnswered(input)).map(textOf);
    line.querySelector("b").textContent = texts.join(", ");
    line.hidden = !texts.length && line.matches("li");
  }
}
