// Finds and decodes the barcodes in a photo. ZXing expects a code that is centred and upright, as in a scanner's
// viewfinder. So the regions with the most edges are cropped and straightened first.
// Each class is imported by its path, because the package's index cannot be tree-shaken.
import BinaryBitmap from "@zxing/library/es2015/core/BinaryBitmap.js";
import DecodeHintType from "@zxing/library/es2015/core/DecodeHintType.js";
import RGBLuminanceSource from "@zxing/library/es2015/core/RGBLuminanceSource.js";
import HybridBinarizer from "@zxing/library/es2015/core/common/HybridBinarizer.js";
import DataMatrixReader from "@zxing/library/es2015/core/datamatrix/DataMatrixReader.js";
import Code128Reader from "@zxing/library/es2015/core/oned/Code128Reader.js";
import Code39Reader from "@zxing/library/es2015/core/oned/Code39Reader.js";
import QRCodeReader from "@zxing/library/es2015/core/qrcode/QRCodeReader.js";

const OVERVIEW = 1200; // longer side, in pixels, of the copy that is searched for regions
const CELL = 20; // side of the cells in which edges are summed, in pixels of the overview
const DENSE = 0.35; // a region's cells have at least this share of the densest cell's edges
const MAX_REGIONS = 8;
const CROP = 900; // side, in pixels, to which a region is scaled
const MARGIN = 1.5; // crop size relative to the region, which leaves room for the quiet zone
const ROW_STEP = 5; // pixels between the rows in which linear codes are sought
const MIN_BARS = 15; // after the first one, in a Code 128 with four digits
const HINTS = new Map([[DecodeHintType.TRY_HARDER, true], [DecodeHintType.ASSUME_GS1, true]]);

// Draw part of the picture, turned around its centre, and return the grey values.
function crop(picture, { x, y, scale, angle }, width, height) {
  const context = new OffscreenCanvas(width, height).getContext("2d", { willReadFrequently: true });
  context.fillStyle = "white";
  context.fillRect(0, 0, width, height);
  context.translate(width / 2, height / 2);
  context.rotate(-angle);
  context.scale(scale, scale);
  context.imageSmoothingQuality = "high";
  context.drawImage(picture, -x, -y);
  const { data } = context.getImageData(0, 0, width, height);
  const grey = new Uint8ClampedArray(width * height);
  for (let at = 0; at < grey.length; at += 1) grey[at] = (data[at * 4] + 2 * data[at * 4 + 1] + data[at * 4 + 2]) / 4;
  return { grey, width, height };
}

// Sum a cell's gradients. Their angles are multiplied by four, so that edges at right angles add up.
function measure({ grey, width }, column, row) {
  const cell = { column, row, edges: 0, cos: 0, sin: 0 };
  for (let y = row * CELL + 1; y <= (row + 1) * CELL; y += 1) {
    for (let at = y * width + column * CELL + 1, end = at + CELL; at < end; at += 1) {
      const [falling, rising] = [grey[at + width + 1] - grey[at - width - 1], grey[at - width + 1] - grey[at + width - 1]];
      const dx = 3 * (falling + rising) + 10 * (grey[at + 1] - grey[at - 1]); // the Scharr operator
      const dy = 3 * (falling - rising) + 10 * (grey[at + width] - grey[at - width]);
      const squared = dx * dx + dy * dy;
      if (!squared) continue;
      cell.edges += Math.sqrt(squared);
      cell.cos += squared - 8 * dx * dx * dy * dy / squared;
      cell.sin += 4 * dx * dy * (dx * dx - dy * dy) / squared;
    }
  }
  return cell;
}

const sum = (cells, name) => cells.reduce((total, cell) => total + cell[name], 0);

// Return the groups of adjacent dense cells, those with the most edges first.
function denseRegions(overview) {
  const cells = [];
  for (let row = 0; (row + 1) * CELL + 1 < overview.height; row += 1) {
    for (let column = 0; (column + 1) * CELL + 1 < overview.width; column += 1) cells.push(measure(overview, column, row));
  }
  const least = DENSE * Math.max(...cells.map(({ edges }) => edges));
  const left = new Map(cells.filter(({ edges }) => edges > least).map((cell) => [`${cell.column},${cell.row}`, cell]));
  const regions = [];
  for (const [name, first] of left) {
    left.delete(name);
    const region = [first];
    for (const { column, row } of region) {
      for (const next of [`${column - 1},${row}`, `${column + 1},${row}`, `${column},${row - 1}`, `${column},${row + 1}`]) {
        if (left.has(next)) region.push(left.get(next));
        left.delete(next);
      }
    }
    regions.push(region);
  }
  return regions.sort((one, other) => sum(other, "edges") - sum(one, "edges")).slice(0, MAX_REGIONS);
}

// Return the centre, scale and angle at which a region fills a crop. `cell` is a cell's side in the picture.
function viewOf(region, cell) {
  const [x, y] = ["column", "row"].map((name) => sum(region, name) / region.length);
  const radius = Math.max(...region.map(({ column, row }) => Math.hypot(column - x, row - y))) + 1;
  const angle = Math.atan2(sum(region, "sin"), sum(region, "cos")) / 4;
  return { x: (x + 0.5) * cell, y: (y + 0.5) * cell, scale: CROP / (2 * radius * cell * MARGIN), angle };
}

// Return the result in a list, which is empty if ZXing throws because it finds nothing.
function attempt(read) {
  try {
    return [read()];
  } catch {
    return [];
  }
}

// Yield the row once for each bar that follows a quiet zone, with everything before that bar erased.
// ZXing 0.21 may mistake the start of a Code 128 if anything dark comes before it.
function* fromEachStart(whole) {
  const row = whole.clone();
  const bars = [];
  for (let x = row.getNextSet(0); x < row.getSize(); x = row.getNextSet(bars.at(-1).end)) bars.push({ start: x, end: row.getNextUnset(x) });
  for (const [at, { start, end }] of bars.slice(0, -MIN_BARS).entries()) {
    if (start - (bars[at - 1]?.end ?? -Infinity) > (bars[at + 3].start - start) / 2) yield row;
    for (let x = start; x < end; x += 1) row.flip(x);
  }
}

// ZXing stops at the first linear code, but labels stack several. A code counts if two rows agree on it.
function linearCodes(bitmap) {
  const texts = [];
  const readers = [new Code128Reader(), new Code39Reader()];
  for (let y = 0; y < bitmap.getHeight(); y += ROW_STEP) {
    for (const row of attempt(() => bitmap.getBlackRow(y, null))) {
      const read = (rest) => readers.flatMap((reader) => attempt(() => reader.decodeRow(y, rest, HINTS).getText()));
      const forwards = Array.from(fromEachStart(row), read);
      row.reverse();
      texts.push(...new Set([...forwards, ...Array.from(fromEachStart(row), read)].flat()));
    }
  }
  return texts.filter((text, at) => texts.indexOf(text) < at);
}

// Try each reader, also on the negative, since laser-etched codes are often light on dark.
function decode({ grey, width, height }) {
  const source = new RGBLuminanceSource(grey, width, height);
  return [source, source.invert()].flatMap((each) => {
    const bitmap = new BinaryBitmap(new HybridBinarizer(each));
    const squares = [DataMatrixReader, QRCodeReader].flatMap((Reader) => attempt(() => new Reader().decode(bitmap, HINTS).getText()));
    return [...squares, ...linearCodes(bitmap)];
  });
}

// Return the contents of the barcodes in an ImageBitmap.
export async function decodeAll(picture) {
  const scale = OVERVIEW / Math.max(picture.width, picture.height);
  const whole = { x: picture.width / 2, y: picture.height / 2, scale, angle: 0 };
  const overview = crop(picture, whole, Math.round(picture.width * scale), Math.round(picture.height * scale));
  const found = [];
  for (const region of denseRegions(overview)) {
    await new Promise((resume) => { setTimeout(resume); }); // let the page handle input between regions
    const view = viewOf(region, CELL / scale);
    for (const angle of [view.angle, view.angle + Math.PI / 2]) found.push(...decode(crop(picture, { ...view, angle }, CROP, CROP)));
  }
  return [...found, ...decode(overview)];
}
