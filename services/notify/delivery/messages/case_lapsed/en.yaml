email:
  subject: "The approval in case {number} has lapsed"
  body: |
    Hello,

    The work in case {number} ({type}, {place}) was not begun in time, and the approval no longer holds. If the work is to be done, you must apply again.
  action: Open the case
