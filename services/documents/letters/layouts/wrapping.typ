// Lets a word that is wider than a narrow column break across lines. Layout 2 uses this file, so it must not change.
// An empty box is a break opportunity that adds no character to the text that is searched, copied or read aloud.
#let wrap-long-words(body) = {
  // Scripts from Hebrew onwards are left alone: a box would interrupt their shaping.
  show regex("[!-~\u{a1}-\u{52f}\u{1e00}-\u{1fff}]{20,}"): word => context {
    if measure(word).width <= 13em.to-absolute() { word } else {
      word.text.matches(regex("[^_./-]{1,13}[_./-]?|.")).map(part => part.text).join(box())
    }
  }
  body
}
