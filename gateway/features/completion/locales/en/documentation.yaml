documentation:
  title: Documentation
  views: What do you want to see?
  view:
    levert: To review
    mangler: Missing
  lead:
    levert: Documentation from firms that has not been reviewed yet. Some trenches may still be open.
    mangler: The work has been reported as complete. Firms are reminded before the deadline.
  none:
    levert: All uploaded documentation has been reviewed.
    mangler: No documentation is outstanding.
  since: Uploaded {day}
