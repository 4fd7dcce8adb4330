sms: "The water is shut off, {place}. It is not turned on by itself: order when it is to be on again. {link}"
email:
  subject: 'The water is shut off, case {number}'
  body: |
    Hello!

    {utility} has shut off the water, {place} (case {number}).

    It is not turned on by itself, and nobody has ordered it yet. Order in the portal when it is to be on again.
  action: Order the water turned on
