email:
  subject: "Case {number} has lapsed"
  body: |
    Hello,

    Work on case {number} ({type}, {place}) did not start in time, so the case has lapsed. If you still want to do the work, you must submit a new case.
  action: Open the case
