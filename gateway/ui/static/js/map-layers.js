// The utility's pipes and areas, with a legend, on any map with `data-layers`. Staff load what is in view. A firm
// (`data-around`) loads once what the server allows around its case.
import {
  Fill, GeoJSON, ImageLayer, ImageStatic, LayerGroup, Stroke, Style, transformExtent, VectorLayer, VectorSource,
} from "./openlayers.js";

const DEGREES = "EPSG:4326", MAP = "EPSG:3857";
const LARGEST_PICTURE = 2048, PAUSE_MS = 200, MOST_LISTED = 30;
// The colours of Norwegian pipe maps. The dashes tell the networks apart without colour.
const LINES = {
  water: ["#0b57d0"], sewage: ["#1b7a34", [10, 6]], stormwater: ["#1f1f1f", [2, 6]],
  combined: ["#b3261e", [12, 6, 2, 6]], other: ["#6b4fa0", [5, 5]], area: ["#a85a00"],
};
const STYLES = Object.fromEntries(Object.entries(LINES).map(([name, [color, lineDash]]) => [name, new Style({
  stroke: new Stroke({ color, lineDash, width: name === "area" ? 2 : 3 }), fill: new Fill({ color: `${color}26` }),
})]));
const format = new GeoJSON({ featureProjection: MAP });

const sortOf = (feature) => (feature.getGeometry().getType() === "Polygon" ? "area" : feature.get("network"));

function element(name, ...children) {
  const made = document.createElement(name);
  made.append(...children);
  return made;
}

function swatch(sort) {
  const canvas = Object.assign(element("canvas"), { width: 32, height: 12 }), pen = canvas.getContext("2d");
  const [colour, dashes = []] = LINES[sort];
  Object.assign(pen, { strokeStyle: colour, fillStyle: `${colour}26`, lineWidth: 3, lineCap: "round" });
  pen.setLineDash(dashes);
  if (sort === "area") pen.rect(1, 1, 30, 10);
  else for (const x of [0, 32]) pen.lineTo(x, 6);
  pen.fill();
  pen.stroke();
  return canvas;
}

export function addUtilityLayers(map, box) {
  const words = JSON.parse(box.dataset.layerWords), isFirm = "around" in box.dataset;
  const all = new LayerGroup(), shown = new Map();
  const [toggles, key, status, list] = ["div", "div", "p", "ul"].map((name) => element(name));
  const listing = element("details", element("summary", words.in_view), list);
  const legend = element("fieldset", element("legend", words.legend), toggles, key, status, listing);
  legend.append(element("p", words.confidential));
  if (isFirm) legend.append(Object.assign(element("p", words.around), { className: "quiet" }));
  Object.assign(legend, { className: "map-legend", hidden: true });
  status.setAttribute("role", "status");
  box.after(legend);
  map.getLayers().insertAt(map.getLayers().getArray().findLastIndex((layer) => layer.get("background")) + 1, all);

  const describe = (feature) => {
    const { layer_id: id, name, dimension, material } = feature.getProperties(), sort = sortOf(feature);
    const size = /^\d+$/.test(dimension) ? `${dimension} mm` : dimension;
    return [sort === "area" ? shown.get(id).name : words[sort], name, size, material].filter(Boolean).join(", ");
  };
  const summarise = () => {
    const extent = map.getView().calculateExtent();
    const features = [...shown.values()].flatMap(({ layer, source }) => (layer.getVisible() && source?.getFeaturesInExtent(extent)) || []);
    const sorts = new Set(features.map(sortOf)), texts = [...new Set(features.map(describe))].sort();
    key.replaceChildren(...Object.keys(LINES).filter((sort) => sorts.has(sort)).map((sort) => element("span", swatch(sort), words[sort])));
    list.replaceChildren(...texts.slice(0, MOST_LISTED).map((text) => element("li", text)), ...(texts.length > MOST_LISTED ? [element("li", words.zoom_in)] : []));
    listing.hidden = !texts.length;
  };
  const add = ({ layer_id: id, name, kind, source: from }) => {
    const source = from === "file" ? new VectorSource() : null;
    const layer = source ? new VectorLayer({ source, style: (feature) => STYLES[sortOf(feature)] }) : new LayerGroup();
    const toggle = Object.assign(element("input"), { type: "checkbox", className: "ds-input", checked: true });
    toggle.addEventListener("change", (event) => {
      event.stopPropagation(); // not an answer in the surrounding form
      layer.setVisible(toggle.checked);
      summarise();
    });
    toggles.append(Object.assign(element("label", toggle, element("span", name)), { className: "choice" }));
    all.getLayers().insertAt(kind === "areas" ? 0 : all.getLayers().getLength(), layer);
    shown.set(id, { name, layer, source });
  };
  const pictureOf = (url, bounds) => {
    const source = new ImageStatic({ url, imageExtent: transformExtent(bounds, DEGREES, MAP) });
    source.once("imageloaderror", () => { status.textContent = words.failed; });
    return new ImageLayer({ source });
  };
  const picturesOf = (id, found, bounds) => {
    if (isFirm) return found.pictures.map((each, number) => pictureOf(`${box.dataset.layers}/${id}/${number}`, each));
    const [width, height] = map.getSize().map((pixels) => Math.min(LARGEST_PICTURE, Math.round(pixels)));
    return [pictureOf(`/api/v1/operator/map-layers/${id}/picture?bbox=${bounds}&width=${width}&height=${height}`, bounds)];
  };

  let latest = 0, pause;
  const load = async () => {
    const own = ++latest, view = transformExtent(map.getView().calculateExtent(), MAP, DEGREES);
    const bounds = view.map((degrees, at) => Math.max(at % 2 ? -90 : -180, Math.min(at % 2 ? 90 : 180, Number(degrees.toFixed(7)))));
    if (!isFirm && !(bounds[0] < bounds[2] && bounds[1] < bounds[3])) return;
    const found = await fetch(isFirm ? box.dataset.layers : `${box.dataset.layers}?bbox=${bounds}`, { headers: { Accept: "application/json" } })
      .then((answer) => (answer.ok ? answer.json() : null)).catch(() => null);
    if (own !== latest) return;
    legend.hidden = found?.layers.length === 0;
    status.textContent = found ? "" : words.failed;
    if (!found) return;
    const features = format.readFeatures(found);
    for (const each of found.layers) {
      if (!shown.has(each.layer_id)) add(each);
      const { layer, source } = shown.get(each.layer_id);
      source?.clear();
      source?.addFeatures(features.filter((feature) => feature.get("layer_id") === each.layer_id));
      if (source) continue;
      layer.getLayers().clear();
      layer.getLayers().extend(picturesOf(each.layer_id, found, bounds));
    }
    if (found.too_many.length) status.textContent = `${found.too_many.map((id) => shown.get(id).name).join(", ")}: ${words.zoom_in}`;
    summarise();
  };

  if (isFirm) load();
  map.on("moveend", () => {
    if (isFirm) return summarise();
    clearTimeout(pause);
    pause = setTimeout(load, PAUSE_MS);
  });
  map.on("click", ({ pixel }) => {
    const pressed = map.getFeaturesAtPixel(pixel, { hitTolerance: 8 }).find((feature) => feature.get("layer_id"));
    if (pressed) status.textContent = describe(pressed);
  });
}
