email:
  subject: Your login methods have changed
  body: |
    Hello,

    {at}: {what} You have been logged out on all other devices.

    If this was not you, change your password immediately and contact {utility}.
