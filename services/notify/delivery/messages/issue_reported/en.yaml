email:
  subject: Somebody has reported a fault in the portal
  body: |
    Hello,

    There is a new report of a fault in the portal. More may come today; you get only one such e-mail a day.
  action: See the reports
