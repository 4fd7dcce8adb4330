help:
  title: Help
  this_page: Help with this page
  ask: What do you need help with?
  ask_help: "Ask in your own words, for example 'how do I answer a deficiency letter'."
  hits: Results for "{asked}"
  no_hits: No results for "{asked}"
  no_hits_words: Try different words, or browse the contents.
  all: View all help pages
  not_found: Cannot find the answer?
  tell: Let us know
  noted: Thank you. We will look into adding an answer.
  pdf: Download as PDF
  printed:
    contractor: Contractor portal manual
    operator: Operator portal manual
  browsers: The portal works in recent versions of Chrome, Edge, Firefox and Safari, on phones and computers.
accessibility:
  title: Accessibility
privacy:
  title: Privacy
