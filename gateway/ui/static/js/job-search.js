// Filters the offline job list as the user types.
const field = document.getElementById("finn-jobb");

field?.addEventListener("input", () => {
  const words = field.value.toLowerCase().split(/\s+/);
  const jobs = [...document.querySelectorAll(".jobs > li")];
  for (const job of jobs) {
    const text = [...job.querySelectorAll("summary :is(h2, .quiet)")].map((each) => each.textContent).join(" ").toLowerCase();
    job.hidden = !words.every((word) => text.includes(word));
  }
  document.getElementById("ingen-jobb").hidden = jobs.some((job) => !job.hidden);
});
