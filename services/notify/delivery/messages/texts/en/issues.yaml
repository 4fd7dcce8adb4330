issue_state:
  new: Thank you for telling us. We are looking into it.
  known: Thank you for telling us. We know of the fault and are working on it.
  mended: The fault you reported is mended. Thank you for telling us.
  no_fault: We have looked at what you reported, and the portal works as it should.
