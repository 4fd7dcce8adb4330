// The normalisation of services/chassis/text.py, for counting characters as the server does.
const LINE_BREAK = /\r\n|[\n\v\f\r\x1c-\x1e\x85\u2028\u2029]/;
const SHAPED = "\\u0620-\\u065f\\u066e-\\u06d3\\u06fa-\\u0dff\\u1000-\\u109f\\u1780-\\u18af";
const EMOJI = "\\u2190-\\u2bff\\ufe0f\\u{1f000}-\\u{1faff}";
const MEANINGFUL = `[${SHAPED}][\\u200c\\u200d]|[${EMOJI}]\\u200d(?=[${EMOJI}])|\\u{1f3f4}[\\u{e0061}-\\u{e007a}]{5}\\u{e007f}`;
const INVISIBLE = "[\\p{Cc}\\p{Cf}\\p{Co}\\p{Cs}\\p{Noncharacter_Code_Point}\\u034f\\u115f\\u1160\\u2065\\u3164\\uffa0\\ufff0-\\ufffc]";
const KEPT_OR_REMOVED = new RegExp(`(${MEANINGFUL})|${INVISIBLE}`, "gu");

function visible(line) {
  const replaced = line.replaceAll("\t", " ").replace(/[\uf0a7\uf0b7]/g, "•");
  return replaced.normalize().replace(KEPT_OR_REMOVED, "$1").normalize();
}

export const cleanText = (text) => text.split(LINE_BREAK).map((line) => visible(line).trimEnd()).join("\n").trim();

export const cleanLine = (text) => cleanText(text).replace(/\s+/g, " ");
