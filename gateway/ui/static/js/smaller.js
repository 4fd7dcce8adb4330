// Downscales emergency photos for poor connections. 2000 px is enough to see a valve on a phone.
const LONGER_SIDE = 2000;

// Return a downscaled JPEG, or the original file if the browser cannot decode it.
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
