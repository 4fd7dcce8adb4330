documentation:
  title: Documentation
  views: What do you want to see?
  view:
    levert: To be checked
    mangler: Missing
  lead:
    levert: What firms have delivered and nobody has looked at. In some places the trench may be open.
    mangler: The work is reported done. Firms are reminded before the deadline.
  none:
    levert: Everything that was delivered has been checked.
    mangler: No firm owes documentation.
  since: Delivered {day}
