keys:
  title: Keyboard shortcuts
  next: Next case in the queue
  previous: Previous case in the queue
  select: Select or deselect the case
  open: Open the case
  close_preview: Close the preview
  search: Go to the search field
  help: Show the shortcuts
  submit: Submit the form you are in, or run the page's main action
  enabled: Use single-character shortcuts
  enabled_help: Switch them off if they interfere with speech input or a screen reader. The choice applies to this browser.
  close: Close
