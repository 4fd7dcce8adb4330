// The user manual: a table of contents, then the parts and their chapters. All text arrives as JSON and is never
// interpreted as markup.
#let sheet = json(bytes(sys.inputs.sheet))
#let soft = rgb("#51626d")
#let water = rgb("#0b5c80")
#let line-of = 0.6pt + rgb("#b9cdd7")

#set document(title: sheet.title, author: sheet.sender)
#set text(font: "Libertinus Serif", size: 10.5pt, lang: sheet.language, region: if sheet.language == "en" { "GB" } else { "NO" }, hyphenate: false)
#set par(leading: 0.65em, spacing: 0.95em)
#set page(
  paper: "a4", margin: (top: 22mm, bottom: 22mm, x: 24mm),
  footer: context { set text(size: 9pt, fill: soft); [#sheet.sender #h(1fr) #counter(page).display()] },
)
#show heading: set text(fill: water, weight: "semibold")
#show heading: set block(above: 1.5em, below: 0.7em, sticky: true)
#show heading.where(level: 1): set text(size: 19pt)
#show heading.where(level: 2): set text(size: 16pt)
#show heading.where(level: 3): set text(size: 13.5pt)
#show heading.where(level: 4): set text(size: 11.5pt)
#show link: set text(fill: water)

#let run(one) = {
  let words = if one.text == "\n" { linebreak() } else { text(one.text) }
  if one.at("strong", default: false) { words = strong(words) }
  if one.at("em", default: false) { words = emph(words) }
  if one.at("link", default: "") != "" { link(one.link, words) } else { words }
}
#let runs(these) = these.map(run).join()
#let show-block(one) = {
  if one.kind == "heading" { heading(level: one.level, runs(one.runs)) }
  else if one.kind == "paragraph" { par(runs(one.runs)) }
  else if one.kind == "list" {
    let points = one.points.map(point => point.map(show-block).join())
    if one.numbered { enum(indent: 1mm, body-indent: 2.5mm, ..points) } else { list(indent: 1mm, body-indent: 2.5mm, ..points) }
  } else if one.kind == "table" {
    table(columns: one.rows.first().len(), stroke: line-of, table.header(..one.rows.first().map(runs)), ..one.rows.slice(1).fold((), (cells, row) => cells + row).map(runs))
  } else if one.kind == "picture" and one.name in sheet.pictures {
    layout(room => {
      let own = measure(image(one.name, format: "webp", alt: one.alt)).width
      block(above: 1.2em, below: 1.2em, stroke: line-of, image(one.name, format: "webp", alt: one.alt, width: calc.min(own * 60%, room.width)))
    })
  }
}

#heading(level: 1, outlined: false, sheet.title)
#outline(title: none, depth: 3)
#pagebreak()
#for part in sheet.parts {
  heading(level: 2, part.title)
  for chapter in part.chapters {
    heading(level: 3, chapter.title)
    for one in chapter.blocks { show-block(one) }
  }
}
