search:
  everything: Search the portal
  submit: Show results
