viewer:
  close: Close
  controls: View
  previous: Previous page
  next: Next page
  page: Page {page} of {pages}
  farther: Zoom out
  nearer: Zoom in
  turn: Rotate
  download: Download
  sheet: "{name}, page {page}. Scroll with the arrow keys."
  picture: Image of page {page} of {name}. Select "Read as text" to have it read aloud.
  not_shown: This file cannot be previewed. Download it instead.
  blank: This page looks blank. If it should have content, download the file and open it in another program.
  dwg: DWG files cannot be previewed. PDF and DXF files can.
  measure: Measure
  measure_help: "Select both ends of something with a known length, and enter the length. Each new line then shows its length. With a keyboard: select the drawing, move the crosshair with the arrow keys and press Enter to set a point."
  known: Length of the first line, in metres
  anew: Start again
  mark: Mark a deficiency
  mark_help: "Select a point on the drawing. This adds an item to the deficiency letter, and the applicant sees the mark when it reads the item. With a keyboard: select the drawing, move the crosshair with the arrow keys and press Enter."
  marked: Marked on this page
  as_text: Read as text
  as_picture: Show image
  words: 'The text of page {page} of {name}'
  no_words: This page has no readable text. It is probably a scan or a drawing.
