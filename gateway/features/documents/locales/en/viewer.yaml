viewer:
  close: Close
  controls: View
  previous: Previous page
  next: Next page
  page: Page {page} of {pages}
  farther: Smaller
  nearer: Larger
  turn: Turn
  download: Download
  sheet: "{name}, page {page}. Scroll with the arrow keys."
  picture: 'Picture of page {page} of {name}. Choose "Read as text" to have it read aloud.'
  not_shown: This file cannot be shown here. Download it.
  blank: This page looks blank. If it should have content, download the file and open it in another program.
  dwg: DWG cannot be shown here. PDF and DXF can.
  measure: Measure
  measure_help: 'Press both ends of something whose length you know, and type it. After that each new line gets its length. With the keyboard: choose the drawing, move the cross with the arrow keys and set the point with Enter.'
  known: Length of the first line, in metres
  anew: Start again
  mark: Mark a deficiency
  mark_help: 'Press the place. The deficiency letter then gets an item, and the firm sees the mark when it reads the item. With the keyboard: choose the drawing, move the cross with the arrow keys and press Enter.'
  marked: Marked on this page
  as_text: Read as text
  as_picture: Show the picture
  words: 'The text of page {page} of {name}'
  no_words: There is no text to read on this page. It is probably scanned or drawn.
