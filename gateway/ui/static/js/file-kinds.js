// Guesses which attachment field a file belongs in, from its name.
// What people call each kind of document, besides the words in the field's own label.
const SYNONYMS = {
  ANSVARSRETT: "ansvar",
  BEREGNING: "beregn berekn dimensjonering kalk calc",
  BUNNLEDNINGSPLAN: "bunnled botnleid",
  DATABLAD: "datablad produktblad datasheet",
  ERKLARING_FELLES: "felles",
  ERKLARING_GRUNN: "grunneier grunneigar tinglyst",
  FDV: "fdv",
  FOTO: "foto bilde bilete photo",
  INNMALING: "innmal innmaal koordinat",
  KUMKORT: "kum",
  LEDNINGSKART: "ledningskart leidningskart",
  MALSATT_SKISSE: "skisse malsatt",
  OVERVANNSPLAN: "overvann overvass",
  SITUASJONSPLAN: "situasjon sitplan sitkart",
};
const BY_ENDING = { INNMALING: /\.(kof|sosi?|gmi|(geo)?json)$/i, FOTO: /\.(jpe?g|png|heic|heif|webp)$/i };
const OTHER = "ANNET";
const MIN_WORD = 6; // shorter words in a label are mostly prepositions

// Spell ø, æ and å as they are in the file names of those who avoid them.
const folded = (text) => text.toLowerCase().normalize("NFD").replace(/\p{M}/gu, "").replace(/ø|oe/g, "o").replace(/æ|ae|aa/g, "a");

// The length of the longest of the field's words that occurs in the name.
function score(name, { kind, label }) {
  const own = folded(label).split(/\P{L}+/u).filter((word) => word.length >= MIN_WORD).map((word) => word.replace(/(er|ar|en|et)$/, ""));
  const words = [...own, ...(SYNONYMS[kind]?.split(" ") ?? [])];
  return Math.max(0, ...words.filter((word) => name.includes(word)).map((word) => word.length));
}

// Return the likeliest of `fields`, each `{ kind, label, accept }`; undefined if none fits. Browsers do not know the
// media type of most drawing and survey formats, so a file that no field seems to accept may go in any of them.
export function guessField({ name: filename, type }, fields) {
  const accepting = fields.filter(({ accept }) => accept.split(",").some((each) => each && (each === type || filename.toLowerCase().endsWith(each))));
  const able = accepting.length ? accepting : fields;
  const name = folded(filename).replace(/\.[^.]*$/, "").replace(/\P{L}/gu, "");
  const [best] = able.filter((field) => field.kind !== OTHER && score(name, field)).sort((one, other) => score(name, other) - score(name, one));
  return best ?? able.find(({ kind }) => BY_ENDING[kind]?.test(filename)) ?? able.find(({ kind }) => kind === OTHER);
}
