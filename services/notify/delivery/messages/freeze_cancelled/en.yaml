email:
  subject: Entreprenørportalen downtime cancelled
  body: |
    Hello,

    The downtime planned from {starts} to {ends} has been cancelled. Any deadlines that were moved have returned to their original dates.
  action: Open the portal
