// Shows and hides conditional fields as the answers change. The server makes the binding check.
function answersOf(form) {
  const answers = JSON.parse(form.dataset.known || "{}"); // answers from earlier steps
  for (const [name, value] of new FormData(form)) {
    if (typeof value === "string" && value) (answers[name] ??= []).push(value);
  }
  return answers;
}

function conditionHolds(condition, answers) {
  return Object.entries(condition).every(([name, wanted]) => (answers[name] ?? []).some((value) => wanted.includes(value)));
}

export function showConditionalFields(root) {
  for (const form of root.querySelectorAll("form[data-conditions]")) {
    const fit = () => {
      for (const field of form.querySelectorAll("[data-shown-when]")) {
        const shown = conditionHolds(JSON.parse(field.dataset.shownWhen), answersOf(form));
        delete field.dataset.hidden;
        field.hidden = !shown;
        for (const input of field.querySelectorAll("input, select, textarea")) input.disabled = !shown;
      }
      for (const field of form.querySelectorAll("[data-required-when]")) {
        const needed = conditionHolds(JSON.parse(field.dataset.requiredWhen), answersOf(form));
        const mark = field.querySelector(".optional");
        if (mark) mark.hidden = needed;
      }
    };
    form.addEventListener("change", fit);
    fit();
  }
}
