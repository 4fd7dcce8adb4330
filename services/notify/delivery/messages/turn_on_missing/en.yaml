sms: The water is off. It will stay off until you order it to be turned back on. {link}
email:
  subject: 'The water is shut off, case {number}'
  body: |
    Hello,

    {utility} has shut off the water at {place} (case {number}).

    It will not be turned back on automatically, and no one has ordered this yet. Place an order in the portal, or call us, for when you need it back on.
  action: Order the water to be turned on
