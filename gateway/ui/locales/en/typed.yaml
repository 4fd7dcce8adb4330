typed:
  back: What you last wrote is back.
  left: You wrote this, but it was not sent. Copy it if you need it.
  unsure: You sent this, but the network failed before we could answer. See whether it is on the page before you send it again.
  discard: Discard
  offline: No connection. What you write is kept on this device.
  waiting: The form is sent when the connection is back. Leave the page open.
  signed_out: You are logged out.
