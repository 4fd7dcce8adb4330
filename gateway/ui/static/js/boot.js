// Says that scripts run, before anything is drawn, and when the browser is too old. Old ones must understand it.
document.documentElement.classList.add("js");
if (!(window.CSS && CSS.supports && CSS.supports("selector(:has(a))"))) {
  document.addEventListener("DOMContentLoaded", function () {
    var words = document.getElementById("too-old");
    if (words) words.hidden = false;
  });
}
