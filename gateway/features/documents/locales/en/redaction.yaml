redaction:
  title: Redact the document
  lead: This makes a new PDF with images of the pages. What you redact is not in it. The original is not changed.
  for_firms: Firms see the newest redacted version.
  not_for_firms: Firms do not see the redacted version. It is used in answers to access requests.
  save_copy: Save redacted version
  phrases: Text to remove
  phrases_help: One name, number or phrase on each line. Text in pictures and scans is not found, so read the draft before you save.
  drag: Drag the mouse over what should be removed. Untick an area to undo it.
  page: Page {number}
  whole_page: Remove the whole page
  area: Area
  preview: Download a draft
  save: Save and show to firms
  search: Show matches
  found: "Matches to be redacted: {number}"
  review: Nothing is saved yet. Check the matches, which are outlined on the pages, and then save.
  no_matches: No matches. Check the spelling, or remove the line and mark the area.
  near: Similar words that are not removed
  near_words: To remove one of them, enter it on a line of its own and show the matches again.
  pages_without_text: Pages without searchable text
  pages_with_pictures: Pages with pictures that you must check yourself
  no_text: The portal cannot search the content of this page. Read it yourself, and mark what should be removed.
refusal:
  NotRedactable: Only PDFs of up to 100 pages that the portal can display can be redacted here. Redact the file in another program, and upload it.
field:
  nothing_to_redact: Enter a text or mark an area to remove.
  phrase_not_found: One of the texts is not in the document. Check its spelling, or mark the area.
  too_many_matches: The texts have too many matches to show. Use longer texts, or remove whole pages.
field_detail:
  phrase_not_found: The text on line {line} is not in the document. Check its spelling, or mark the area.
