// Runs before first paint: adds the `js` class and warns if the browser is too old. Must stay valid in old browsers.
document.documentElement.classList.add("js");
if (!(window.CSS && CSS.supports && CSS.supports("selector(:has(a))"))) {
  document.addEventListener("DOMContentLoaded", function () {
    var words = document.getElementById("too-old");
    if (words) words.hidden = false;
  });
}
