help:
  title: Help
  this_page: Help with this page
  ask: What are you wondering about?
  ask_help: Ask in your own words, for example "how do I order a water shut-off".
  hits: 'Answers to "{asked}"'
  no_hits: 'We found nothing about "{asked}"'
  no_hits_words: Try other words, or look in the overview.
  all: See everything in the manual
  not_found: Did you not find the answer?
  tell: Tell us
  noted: Thank you. We will see whether we can write an answer.
  pdf: Download as PDF
  printed:
    contractor: The contractor portal's manual
    operator: The operator portal's manual
  browsers: The portal works in current Chrome, Edge, Firefox and Safari, on phones and computers.
accessibility:
  title: Accessibility
privacy:
  title: Privacy
