email:
  subject: "The approval in case {number} has lapsed"
  body: |
    Hello,

    Work on case {number} ({type}, {place}) did not start in time, so the approval is no longer valid. If you still want to do the work, you must apply again.
  action: Open the case
