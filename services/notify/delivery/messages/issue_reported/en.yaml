email:
  subject: New problem report about the portal
  body: |
    Hello,

    Someone has reported a problem with the portal. We send this email only once a day, even if there are more reports.
  action: See the reports
