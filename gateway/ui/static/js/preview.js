// Shows a preview of a chosen image before it is uploaded.
export function showChosenPictures(root) {
  for (const input of root.querySelectorAll("input[data-preview]")) {
    const picture = new Image();
    picture.className = "wide";
    picture.alt = "";
    picture.hidden = true;
    picture.addEventListener("load", () => { picture.hidden = false; });
    picture.addEventListener("error", () => { picture.hidden = true; }); // some browsers cannot display HEIC
    input.after(picture);
    const reader = new FileReader();
    reader.addEventListener("load", () => { picture.src = reader.result; });
    input.addEventListener("change", () => {
      picture.hidden = true;
      if (input.files[0]) reader.readAsDataURL(input.files[0]);
    });
  }
}
