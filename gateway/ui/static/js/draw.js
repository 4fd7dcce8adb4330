// Drawing of areas and lines on a map. The form submits the text field beside it: one line per vertex, and a blank line
// between shapes.
import {
  Draw, Feature, fromLonLat, getLength, LineString, Modify, Point, Polygon, Snap, toLonLat, VectorLayer, VectorSource,
} from "./openlayers.js";
import { colourOf, drawMap, fitTo, marked } from "./map.js";
import { fromUtm, toUtm } from "./utm.js";

const HIT_TOLERANCE = 12; // click tolerance around a vertex, in pixels
const PLOT = 19; // the zoom at which a phone shows about 50 m
const CORNER = /^(-?\d+(?:[.,]\d+)?)\s*(?:[;,]\s*|\s)(-?\d+(?:[.,]\d+)?)$/;
const WRITERS = {
  utm: (at, zone) => toUtm(toLonLat(at), zone).map((metres) => Number(metres.toFixed(2))).join(" "),
  degrees: (at) => toLonLat(at).reverse().map((degrees) => degrees.toFixed(6)).join(", "),
};

// A vertex is typed as latitude and longitude, or as easting and northing.
const readCorner = ([first, second], zone) => fromLonLat(second > 180 ? fromUtm([first, second], zone) : [second, first]);

function cornersOf(shape) {
  const geometry = shape.getGeometry();
  return geometry instanceof Polygon ? geometry.getCoordinates()[0].slice(0, -1) : geometry.getCoordinates();
}

function geometryOf(kind, corners) {
  return kind === "area" ? new Polygon([[...corners, corners[0]]]) : new LineString(corners);
}

function minVertices(kind) {
  return kind === "area" ? 3 : 2;
}

// Parse the field into map features. Each retains its original text until one of its vertices is moved.
function shapesOf({ text, shape: kind, zone }) {
  const written = text.split(/\n\s*\n/).map((part) => part.split("\n").map((line) => line.trim()).filter(Boolean));
  return written.flatMap((lines) => {
    const corners = lines.map((line) => CORNER.exec(line)?.slice(1).map((part) => Number(part.replace(",", "."))));
    if (corners.length < minVertices(kind) || !corners.every(Boolean)) return [];
    return [new Feature({ geometry: geometryOf(kind, corners.map((each) => readCorner(each, zone))), written: lines.join("\n") })];
  });
}

function showLength(shapes, output) {
  const show = () => {
    const metres = shapes.getFeatures().reduce((sum, shape) => sum + getLength(shape.getGeometry()), 0);
    output.textContent = metres ? output.dataset.length.replace("@", Math.round(metres)) : "";
  };
  shapes.on("change", show);
  show();
}

// Create the drawing map. `others` are the page's other drawn fields, which are shown and snapped to.
export function drawingMap(box, field, settings, others, tools) {
  const { shape: kind, system, zone } = settings;
  const write = (at) => WRITERS[system](at, zone);
  const shapes = new VectorSource({ features: shapesOf(settings) });
  const around = new VectorSource({ features: others.flatMap(shapesOf) });
  const mine = new VectorLayer({ source: shapes, style: marked(colourOf(box, "danger-base-default")) });
  const map = drawMap(box, [new VectorLayer({ source: around, style: marked(colourOf(box, "neutral-border-strong")) }), mine]);
  const properties = new VectorSource({ features: JSON.parse(box.dataset.properties).map((at) => new Feature(new Point(fromLonLat(at)))) });
  map.addLayer(new VectorLayer({ source: properties, style: marked(colourOf(box, "accent-base-default")) }));
  const known = [shapes, around, properties].find((source) => !source.isEmpty());
  if (known) fitTo(map, known, kind === "line" ? PLOT : undefined);
  if (kind === "line") showLength(shapes, box.parentElement.querySelector("[data-length]"));

  const draw = new Draw({ source: shapes, type: kind === "area" ? "Polygon" : "LineString" });
  const modify = new Modify({ source: shapes });
  for (const each of [modify, draw, new Snap({ source: shapes }), new Snap({ source: around })]) map.addInteraction(each);
  let tool;
  const take = (chosen) => {
    tool = chosen;
    draw.setActive(tool === "draw");
    modify.setActive(tool === "move");
    for (const button of tools) button.setAttribute("aria-pressed", String(button.dataset.tool === tool));
  };
  const changed = () => {
    const texts = shapes.getFeatures().map((shape) => shape.get("written") ?? cornersOf(shape).map(write).join("\n"));
    field.value = texts.join("\n\n");
    field.dispatchEvent(new Event("change", { bubbles: true }));
  };

  modify.on("modifyend", ({ features }) => {
    features.forEach((shape) => shape.unset("written"));
    changed();
  });
  // A press outside the map finishes the shape, so that it is not lost. Its last corner only follows the pointer.
  let sketch;
  draw.on("drawstart", ({ feature }) => (sketch = feature));
  document.addEventListener("click", ({ target }) => {
    if (sketch && !box.contains(target) && cornersOf(sketch).length > minVertices(kind)) draw.finishDrawing();
  }, true);
  draw.on(["drawend", "drawabort"], () => (sketch = undefined));
  draw.on("drawend", () => {
    shapes.once("addfeature", changed);
    setTimeout(take, 0, "move");
  });
  map.on("click", ({ pixel }) => {
    if (tool !== "cut") return;
    const [shape] = map.getFeaturesAtPixel(pixel, { hitTolerance: HIT_TOLERANCE, layerFilter: (layer) => layer === mine });
    if (!shape) return;
    const isFar = (corner) => Math.hypot(...map.getPixelFromCoordinate(corner).map((at, axis) => at - pixel[axis])) > HIT_TOLERANCE;
    const corners = cornersOf(shape);
    const rest = corners.filter(isFar);
    if (rest.length === corners.length || rest.length < minVertices(kind)) shapes.removeFeature(shape);
    else shape.setGeometry(geometryOf(kind, rest));
    shape.unset("written");
    changed();
  });
  for (const button of tools) button.addEventListener("click", () => take(button.dataset.tool));
  field.addEventListener("change", (event) => {
    if (!event.isTrusted) return;
    shapes.clear();
    shapes.addFeatures(shapesOf({ ...settings, text: field.value }));
  });
  take(shapes.isEmpty() ? "draw" : "move");
}
