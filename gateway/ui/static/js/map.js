// The base map for all pages: the configured tiles, or a grid if there are none, plus the page's own features.
import {
  Circle, Feature, Fill, fromLonLat, GeoJSON, Graticule, interactions, Map, Point, Stroke, Style,
  TileLayer, toLonLat, VectorLayer, VectorSource, View, XYZ, Zoom,
} from "./openlayers.js";
import { addUtilityLayers } from "./map-layers.js";

const NORWAY = [15, 65], COUNTRY = 4, TOWN = 14, STREET = 16, HOUSE = 17, DEEPEST = 20, DEEPEST_TILES = 18;

function background(box) {
  const grid = new Graticule({ showLabels: true, wrapX: false, strokeStyle: new Stroke({ color: "#00000040" }) });
  if (!box.dataset.tiles) return [grid];
  const source = new XYZ({ url: box.dataset.tiles, maxZoom: DEEPEST_TILES });
  grid.setVisible(false);
  source.once("tileloaderror", () => grid.setVisible(true));
  return [new TileLayer({ source }), grid];
}

export function colourOf(box, name) {
  return getComputedStyle(box).getPropertyValue(`--ds-color-${name}`).trim();
}

export function marked(colour, radius = 9) {
  const edge = new Stroke({ color: "#fff", width: 3 });
  return new Style({
    image: new Circle({ radius, fill: new Fill({ color: colour }), stroke: edge }),
    stroke: new Stroke({ color: colour, width: 3 }),
    fill: new Fill({ color: `${colour}22` }),
  });
}

// Create a map. It takes scroll and drag input only when focused, so the page can be scrolled past it.
export function drawMap(box, layers) {
  const begin = box.dataset.centre ? box.dataset.centre.split(",").map(Number).reverse() : null;
  const below = background(box);
  for (const layer of below) layer.set("background", true);
  const map = new Map({
    target: box,
    layers: [...below, ...layers],
    view: new View({ center: fromLonLat(begin ?? NORWAY), zoom: begin ? TOWN : COUNTRY, maxZoom: DEEPEST, enableRotation: false }),
    controls: [new Zoom({ zoomInTipLabel: box.dataset.nearer, zoomOutTipLabel: box.dataset.farther })],
    interactions: interactions({ onFocusOnly: true, altShiftDragRotate: false, pinchRotate: false }),
  });
  if (box.dataset.layers) addUtilityLayers(map, box);
  return map;
}

export function fitTo(map, source, maxZoom = HOUSE) {
  map.getView().fit(source.getExtent(), { padding: [48, 48, 48, 48], maxZoom });
}

// A map for picking one point, by click or by Enter at the centre. Returns a function that moves the marker.
export function pointMap(box, choose) {
  const marks = new VectorSource();
  const map = drawMap(box, [new VectorLayer({ source: marks, style: marked(colourOf(box, "danger-base-default")) })]);
  const view = map.getView();
  let pressed = false; // the point is already in view, so do not recentre
  const chosen = (at) => {
    pressed = true;
    choose(...toLonLat(at).reverse());
    pressed = false;
  };
  map.on("click", (event) => chosen(event.coordinate));
  box.addEventListener("keydown", (event) => {
    if (event.key !== "Enter" || event.target !== box) return;
    event.preventDefault();
    chosen(view.getCenter());
  });
  return (point) => {
    marks.clear();
    if (!point) return;
    const at = fromLonLat([point[1], point[0]]);
    marks.addFeature(new Feature(new Point(at)));
    if (pressed) return;
    view.setCenter(at);
    view.setZoom(HOUSE);
  };
}

// A map of GeoJSON features, zoomed to all but the `nearby` ones. `choose` receives a clicked feature's properties.
export function featureMap(box, drawings, choose) {
  const own = marked(colourOf(box, "danger-base-default"));
  const near = marked(colourOf(box, "accent-base-default"), 7);
  const format = new GeoJSON({ featureProjection: "EPSG:3857" });
  const features = drawings.flatMap((drawing) => format.readFeatures(drawing));
  const layer = (within, style) => new VectorLayer({ source: new VectorSource({ features: features.filter(within) }), style });
  const isNear = (feature) => feature.get("kind") === "nearby";
  const around = layer(isNear, near), mine = layer((feature) => !isNear(feature), own);
  const map = drawMap(box, [around, mine]);
  if (mine.getSource().isEmpty()) map.getView().setZoom(box.dataset.centre ? STREET : COUNTRY);
  else fitTo(map, mine.getSource());
  map.on("click", ({ pixel }) => {
    const [pressed] = map.getFeaturesAtPixel(pixel, { hitTolerance: 8 });
    if (pressed && !pressed.get("layer_id")) choose(pressed.getProperties());
  });
}
