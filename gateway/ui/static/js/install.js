// Shows "Install as an app" in the menu, in browsers that can install the portal from a button.
export function offerInstallation() {
  const button = document.getElementById("install");
  if (!button) return;
  window.addEventListener("beforeinstallprompt", (offer) => {
    button.hidden = false;
    button.onclick = () => {
      button.hidden = true;
      offer.prompt();
    };
  });
}
