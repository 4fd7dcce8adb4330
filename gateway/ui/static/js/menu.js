// The menu is collapsed on narrow screens and open on wide ones.
export function openMenuWhenWide() {
  const menu = document.getElementById("meny");
  if (!menu) return;
  const wide = window.matchMedia("(min-width: 60.01rem)");
  const fit = () => { menu.open = wide.matches; };
  wide.addEventListener("change", fit);
  fit();
}
