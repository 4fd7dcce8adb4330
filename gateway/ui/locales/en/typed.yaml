typed:
  back: We have restored what you last typed.
  left: This text was not sent. Copy it if you need it.
  unsure: The connection was lost before we could confirm that this was sent. Check whether it is on the page before you send it again.
  discard: Discard
  offline: You are offline. What you type is saved on this device.
  waiting: The form will be sent when you are back online. Keep this page open.
  signed_out: You have been logged out.
