// A picture is seen where it was chosen, before it is sent.
export function showChosenPictures(root) {
  for (const input of root.querySelectorAll("input[data-preview]")) {
    const picture = new Image();
    picture.className = "wide";
    picture.alt = "";
    picture.hidden = true;
    picture.addEventListener("load", () => { picture.hidden = false; });
    picture.addEventListener("error", () => { picture.hidden = true; }); // not every browser shows HEIC
    input.after(picture);
    const reader = new FileReader();
    reader.addEventListener("load", () => { picture.src = reader.result; });
    input.addEventListener("change", () => {
      picture.hidden = true;
      if (input.files[0]) reader.readAsDataURL(input.files[0]);
    });
  }
}
