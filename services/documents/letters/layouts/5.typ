// The utility’s letter sheet, version 5. All text comes as JSON in `sys.inputs.sheet` and is shown as text:
// nothing of it is read as markup.
#import "wrapping.typ": wrap-long-words
#show: wrap-long-words
#let sheet = json(bytes(sys.inputs.sheet))
#let (year, month, day) = sheet.date

#let ink = rgb("#16242e")
#let soft = rgb("#51626d")
#let water = rgb(sheet.at("colour", default: "#0b5c80"))
#let pale = water.lighten(92%)
#let line-of = 0.6pt + water.desaturate(50%).lighten(65%)

#set document(title: sheet.title, author: sheet.sender, date: datetime(year: year, month: month, day: day))
#set text(font: "Libertinus Serif", size: 11pt, fill: ink, lang: sheet.language, region: if sheet.language == "en" { "GB" } else { "NO" }, hyphenate: false)
#set par(leading: 0.68em, spacing: 1.05em, justify: false)
#set page(
  paper: "a4",
  margin: (top: 24mm, bottom: 26mm, left: 25mm, right: 23mm),
  header: context if counter(page).get().first() > 1 [
    #set text(size: 9pt, fill: soft)
    #sheet.title #h(1fr) #sheet.footer
  ],
  footer: context [
    #set text(size: 9pt, fill: soft)
    #line(length: 100%, stroke: line-of)
    #v(-0.55em)
    #sheet.footer #h(1fr) #sheet.page #counter(page).display() #sheet.of #counter(page).final().first()
  ],
)
#show heading: set text(fill: water)
#show heading.where(level: 1): set text(size: 17pt, weight: "semibold")
#show heading.where(level: 2): set text(size: 12.5pt, weight: "semibold")
#show heading.where(level: 2): set block(above: 1.55em, below: 0.75em, sticky: true)

#let lines(these) = these.map(one => text(one)).join(linebreak())

// The logo, or else a drop: ornament, not content.
#let drop = pdf.artifact(box(width: 9mm, height: 11mm, {
  place(top + center, curve(
    fill: water,
    curve.move((3.4mm, 0mm)),
    curve.cubic((4.2mm, 1.9mm), (6.8mm, 3.9mm), (6.8mm, 5.8mm)),
    curve.cubic((6.8mm, 7.7mm), (5.3mm, 9.2mm), (3.4mm, 9.2mm)),
    curve.cubic((1.5mm, 9.2mm), (0mm, 7.7mm), (0mm, 5.8mm)),
    curve.cubic((0mm, 3.9mm), (2.6mm, 1.9mm), (3.4mm, 0mm)),
    curve.close(mode: "straight"),
  ))
}))

#let mark = if "logo" in sys.inputs {
  let picture = bytes(json(bytes(sys.inputs.logo)))
  pdf.artifact(context {
    let width = calc.min(measure(image(picture, height: 12mm)).width, 40mm)
    image(picture, width: width, alt: sheet.sender)
  })
} else { drop }

#let by-post = sheet.at("by_post", default: false)
#let head = {
  grid(
    columns: (auto, 1fr, auto), column-gutter: 3mm, align: (left + horizon, left + horizon, right + horizon),
    mark, text(size: 15pt, weight: "semibold", fill: water, sheet.sender),
    block(width: if sheet.at("letterhead", default: ()).len() > 0 { 78mm } else { 0mm }, {
      set text(size: 9pt, fill: soft)
      set par(leading: 0.45em)
      lines(sheet.at("letterhead", default: ()))
    }),
  )
  v(1mm)
  pdf.artifact(line(length: 100%, stroke: 1.4pt + water))
}
#let references = {
  set text(size: 9.5pt)
  set par(leading: 0.5em)
  grid(
    columns: (auto, 1fr), column-gutter: 4mm, row-gutter: 2.1mm,
    ..sheet.references.map(((label, value)) => (text(fill: soft, label), text(value))).flatten(),
  )
}

#if by-post {
  // The windows of C5 and C6/5 envelopes both show 15 to 115 mm from the left and 44 to 74 mm from the top. Nothing but
  // the address is set there, or where the larger window ends: at 120 and 79 mm.
  block(height: 22mm, below: 0mm, move(dy: -6mm, head))
  grid(
    columns: (88mm, 1fr), column-gutter: 9mm,
    block(height: 30mm, layout(room => {
      let address(size) = { set text(size: size); set par(leading: 0.5em); lines(sheet.recipient) }
      let fits(size) = measure(address(size), width: room.width).height <= 27mm
      address((11pt, 10pt, 9pt, 8pt).filter(fits).at(0, default: 7pt))
    })),
    references,
  )
} else {
  head
  v(7mm)
  grid(
    columns: (1fr, 82mm), column-gutter: 8mm,
    {
      strong(sheet.recipient.first())
      for one in sheet.recipient.slice(1) { linebreak(); text(one) }
    },
    references,
  )
}
#v(9mm)

= #sheet.title
#v(2mm)

#let show-block(one) = {
  if one.kind == "paragraph" { par(lines(one.lines)) }
  else if one.kind == "heading" { heading(level: 2, one.text) }
  else if one.kind == "key_line" {
    block(width: 100%, above: 1.3em, below: 1.3em, inset: (x: 4.5mm, y: 3.6mm), fill: pale, stroke: (left: 2.4pt + water), text(size: 12pt, weight: "semibold", one.text))
  } else if one.kind == "note" {
    block(width: 100%, above: 1.4em, below: 1.4em, inset: (x: 4.5mm, y: 3.4mm), radius: 1.2mm, sticky: true, stroke: line-of, one.text)
  } else if one.kind == "numbered" {
    enum(spacing: 0.95em, indent: 1mm, body-indent: 3mm, ..one.points.map(lines))
  } else if one.kind == "table" and one.at("terms", default: false) {
    // A term list is laid out in a third of a table's time, and every case has two long ones.
    set text(size: 10.5pt)
    set strong(delta: 0)
    let label(words) = box(width: 66mm, text(fill: soft, words))
    terms(separator: h(4mm), hanging-indent: 70mm, spacing: 0.9em, ..one.rows.map(((name, value)) => terms.item(label(name), value)))
  } else if one.kind == "table" {
    set text(size: 10.5pt)
    show table.cell.where(y: 0): set text(weight: "semibold", fill: soft, size: 9.5pt)
    table(
      columns: if one.narrow { (auto, 1fr) } else { (2fr, 3fr) },
      inset: (x: 2.5mm, y: 2.1mm), align: left + top,
      stroke: (x, y) => (bottom: if y == 0 { 1pt + water } else { line-of }),
      table.header(..one.columns.map(text)),
      ..one.rows.map(row => row.map(cell => lines(cell.split("\n")))).flatten(),
    )
  } else if one.kind == "framed" {
    block(width: 100%, above: 1.8em, inset: (x: 5mm, top: 4mm, bottom: 4.5mm), fill: pale, radius: 1.2mm, sticky: true, breakable: true, {
      set text(size: 10.2pt)
      set par(spacing: 1.05em)
      heading(level: 2, one.title)
      for each in one.texts { par(each) }
    })
  }
}
// The closing never has a page to itself: the last block that is more than a note goes with it.
#let last = range(sheet.body.len()).rev().find(at => sheet.body.at(at).kind != "note")
#for (at, one) in sheet.body.enumerate() {
  if at == last and one.kind != "framed" { block(sticky: true, width: 100%, show-block(one)) } else { show-block(one) }
}

#let closing = {
  sheet.greeting.first()
  v(0.9em)
  let names = sheet.greeting.slice(1).filter(name => name != "")
  names.map(name => text(name)).join(linebreak())
}
#let questions = if sheet.questions.len() > 0 {
  set text(size: 10pt)
  strong(sheet.questions.first())
  for one in sheet.questions.slice(1) { linebreak(); text(one) }
}
#block(above: 2.2em, breakable: false, width: 100%, {
  grid(columns: (1fr, 1fr), column-gutter: 8mm, closing, questions)
  v(0.5em)
  text(size: 9.5pt, fill: soft, style: "italic", sheet.unsigned)
})
