email:
  subject: Entreprenørportalen submission freeze cancelled
  body: |
    Hello,

    The freeze planned from {starts} to {ends} has been cancelled. Any deadlines that were moved have returned to their original dates.
  action: Open the portal
