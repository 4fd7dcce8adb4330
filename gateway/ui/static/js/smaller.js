// A photo of an emergency goes out on any line, and is looked at on a phone: this is large enough to see a valve.
const LONGER_SIDE = 2000;

// What the browser cannot read goes as it is.
export async function smaller(file) {
  try {
    const picture = await createImageBitmap(file);
    const scale = Math.min(1, LONGER_SIDE / Math.max(picture.width, picture.height));
    const canvas = new OffscreenCanvas(Math.round(picture.width * scale), Math.round(picture.height * scale));
    canvas.getContext("2d").drawImage(picture, 0, 0, canvas.width, canvas.height);
    picture.close();
    return { file: await canvas.convertToBlob({ type: "image/jpeg", quality: 0.8 }), name: "foto.jpg" };
  } catch {
    return { file, name: file.name || "foto.jpg" };
  }
}
