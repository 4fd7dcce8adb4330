// Reads a serial number from the barcodes in a photo, with the browser's detector and ZXing.
// Interleaved 2 of 5 is left out: it has no checksum, so a partial scan would give a plausible but wrong number.
const FORMATS = ["code_128", "code_39", "data_matrix", "qr_code"];
// DIN 43863-5: medium, manufacturer, production block and eight digits. A 2D code may put a two-letter tag before it.
const DEVICE_ID = /^(?:[A-Z]{2})?([0-9A-G][A-Z]{3}[0-9A-F]{2}\d{8})$/;
const PLAIN = /^(?=.*\d)[\w./-]{4,24}$/;
const GROUP_SEPARATOR = "\u001d";
// GS1 data begins with a symbology identifier, a separator, or the element for a shipment or product number.
const GS1 = /^(?:\](?:C1|d2|Q3)|\n|(?=0[012]\d{14}))/;
// Elements of these lengths need no separator. Any other ends at one, as the serial number (21) does.
const GS1_SERIAL = /^(?:00\d{18}|0[1-3]\d{14}|1[1-9]\d{6}|20\d\d|3[1-6]\d{8}|41\d{14})*21(.{1,20})$/;
const MAY_RUN_ON = /^.{5,}(?:10.|1[1-7]\d{6}|24[01].)/; // into a batch, date or article number

// Some readers drop the separators. Without any, the end of a serial number may be unknown.
function gs1SerialNumbers(text) {
  const found = text.replace(GS1, "").split("\n").map((part) => GS1_SERIAL.exec(part)?.[1]);
  return found.filter((number) => /^\]|\n/.test(text) || !MAY_RUN_ON.test(number));
}

function isProductNumber(text) {
  const sum = [...text].reverse().reduce((total, digit, at) => total + digit * (at % 2 ? 3 : 1), 0);
  return /^\d{13,14}$/.test(text) && sum % 10 === 0;
}

// Return the possible serial numbers in a photo's barcodes. One that is marked as such rules out the others.
function serialNumbersIn(contents) {
  const texts = contents.map((text) => text.trim().replaceAll(GROUP_SEPARATOR, "\n").replace(/\((\d{2,4})\)/g, "\n$1"));
  const parts = texts.flatMap((text) => text.split(/[\r\n;]+/)).map((part) => part.replaceAll(" ", ""));
  const deviceIds = parts.map((part) => DEVICE_ID.exec(part)?.[1]);
  const serials = texts.filter((text) => GS1.test(text)).flatMap(gs1SerialNumbers);
  const plain = texts.filter((text) => PLAIN.test(text) && !GS1.test(text) && !isProductNumber(text));
  return [...new Set([deviceIds, serials, plain].find((found) => found.some(Boolean))?.filter(Boolean))];
}

export const loadReader = () => import("./barcode-search.js");

async function detect(picture) {
  try {
    return (await new window.BarcodeDetector({ formats: FORMATS }).detect(picture)).map(({ rawValue }) => rawValue);
  } catch {
    return []; // Firefox, Safari and most desktop browsers have no detector
  }
}

// Return the possible serial numbers in a photo. Both readers run, since a missed code would make another seem certain.
export async function readSerialNumbers(file) {
  let picture;
  try {
    picture = await createImageBitmap(file);
    const searched = await loadReader().then(({ decodeAll }) => decodeAll(picture), () => []);
    return serialNumbersIn([...await detect(picture), ...searched]);
  } catch {
    return [];
  } finally {
    picture?.close();
  }
}
