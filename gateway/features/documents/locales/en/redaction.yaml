redaction:
  title: Redact the document
  lead: Firms get a new PDF with images of the pages. It does not contain what you redact. The original is unchanged.
  phrases: Text to remove
  phrases_help: One name, number or phrase on each line. Text in pictures and scans is not found, so read the draft before you save.
  drag: Drag the mouse over what should be removed. Untick an area to undo it.
  page: Page {number}
  whole_page: Remove the whole page
  area: Area
  preview: Download a draft
  save: Save and show to firms
refusal:
  NotRedactable: Only PDFs of up to 100 pages that the portal can display can be redacted here. Redact the file in another program, and upload it.
field:
  nothing_to_redact: Enter a text or mark an area to remove.
  phrase_not_found: One of the texts is not in the document. Check its spelling, or mark the area.
field_detail:
  phrase_not_found: The text on line {line} is not in the document. Check its spelling, or mark the area.
