issue_state:
  new: Thank you for your report. We are looking into it.
  known: Thank you for your report. We are aware of the problem and are working on it.
  mended: The problem you reported has been fixed. Thank you for letting us know.
  no_fault: We have looked into your report, and the portal is working as intended.
