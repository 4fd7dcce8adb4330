// The table of contents of a merged case PDF. All text arrives as JSON and is never interpreted as markup.
#import "wrapping.typ": wrap-long-words
#let sheet = json(bytes(sys.inputs.sheet))
#let soft = rgb("#51626d")
#let water = rgb("#0b5c80")
#let line-of = 0.6pt + rgb("#b9cdd7")

#set document(title: sheet.title)
#set text(font: "Libertinus Serif", size: 10.5pt, lang: sheet.language, region: if sheet.language == "en" { "GB" } else { "NO" }, hyphenate: false)
#set page(paper: "a4", margin: (top: 24mm, bottom: 22mm, x: 23mm))
#show: wrap-long-words
#show heading: set text(fill: water, size: 17pt, weight: "semibold")

= #sheet.title
#v(3mm)

// Page numbers start after the last page of the table of contents.
#context {
  let next = counter(page).final().first() + 1
  let rows = ()
  for row in sheet.rows {
    let at = if row.pages > 0 { str(next) } else { row.without_pages }
    let mark = if row.mark != "" { linebreak() + text(row.mark, fill: rgb("#a01414"), weight: "semibold", size: 9pt) }
    rows += (text(row.number), text(row.name) + mark, text(row.date), text(at))
    next += row.pages
  }
  show table.cell.where(y: 0): set text(weight: "semibold", fill: soft, size: 9.5pt)
  table(
    columns: (auto, 1fr, auto, auto),
    inset: (x: 2.5mm, y: 2mm), align: (right, left, left, right),
    stroke: (x, y) => (bottom: if y == 0 { 1pt + water } else { line-of }),
    table.header(..sheet.columns.map(text)),
    ..rows,
  )
}
