// Reads a serial number from the barcodes in a photo, with the browser's detector or else ZXing.
// Interleaved 2 of 5 is left out: it has no checksum, so a partial scan would give a plausible but wrong number.
const FORMATS = ["code_128", "code_39", "data_matrix", "qr_code"];
// DIN 43863-5: medium, manufacturer, production block and eight digits. A 2D code may put a two-letter tag before it.
const DEVICE_ID = /^(?:[A-Z]{2})?([0-9A-G][A-Z]{3}[0-9A-F]{2}\d{8})$/;
// GS1: a product number (01), any dates (11 to 17), and the serial number (21).
const GS1_SERIAL = /^01\d{14}(?:1[1-7]\d{6})*21(.{1,20})$/;
const PLAIN = /^(?=.*\d)[\w./-]{4,24}$/;
const GROUP_SEPARATOR = "\u001d";

// Pick the serial number among the contents of a photo's barcodes; undefined if none has one, such as a link.
function serialNumberIn(contents) {
  const texts = contents.map((text) => text.replaceAll(GROUP_SEPARATOR, "\n").trim());
  const parts = texts.flatMap((text) => text.split(/[\r\n;]+/)).map((part) => part.replaceAll(" ", ""));
  const tagged = parts.map((part) => (DEVICE_ID.exec(part) ?? GS1_SERIAL.exec(part))?.[1]).find(Boolean);
  return tagged ?? texts.find((text) => PLAIN.test(text));
}

export const loadReader = () => import("./barcode-search.js");

async function detect(picture) {
  try {
    return (await new window.BarcodeDetector({ formats: FORMATS }).detect(picture)).map(({ rawValue }) => rawValue);
  } catch {
    return []; // Firefox, Safari and most desktop browsers have no detector
  }
}

// Return the serial number in a photo, or undefined if there is none or the photo cannot be decoded.
export async function readSerialNumber(file) {
  let picture;
  try {
    picture = await createImageBitmap(file);
    return serialNumberIn(await detect(picture)) ?? serialNumberIn(await (await loadReader()).decodeAll(picture));
  } catch {
    return undefined;
  } finally {
    picture?.close();
  }
}
