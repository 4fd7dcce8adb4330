# Staff pages for message previews and failed deliveries.
sent_texts:
  title: Messages we send
  lead: Preview the messages that the portal sends.
  example: Shown with sample data in each language.
  can_wait: Recipients can choose to get this in a digest, or turn it off.
  parts:
    one: Sent as 1 SMS.
    other: Sent as {count} SMS messages.
  cost: 'It costs NOK {kroner} to send.'
delivery_failed:
  title: Not delivered
  again: Resend
  invite_again: Resend from the Staff page
