# What the portal sends, as staff look at it, and what did not arrive.
sent_texts:
  title: Messages we send
  lead: This is how texts and e-mails from the portal look.
  example: With made-up facts, in each language.
  can_wait: The reader may choose to have this one gathered with others, or not at all.
  parts:
    one: Sent as one text.
    other: 'Sent as {count} texts.'
  cost: 'It costs NOK {kroner} to send.'
delivery_failed:
  title: This did not arrive
  again: Send again
  invite_again: Send again from Staff
