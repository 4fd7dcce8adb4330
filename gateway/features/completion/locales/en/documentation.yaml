documentation:
  title: Documentation
  views: What do you want to see?
  view:
    levert: To review
    mangler: Missing
  lead:
    levert: What has been delivered and nobody has checked. In some places the trench may be open.
    mangler: The work has been reported as complete. Firms are reminded before the deadline.
  none:
    levert: All uploaded documentation has been reviewed.
    mangler: No documentation is outstanding.
  since: Uploaded {day}
