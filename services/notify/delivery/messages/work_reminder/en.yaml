email:
  subject: "Is the work in case {number} finished?"
  body: |
    Hello,

    The work in case {number} ({type}, {place}) was planned to be finished, but has not been reported as completed.

    {deadline} If it is still under way, you can ask for more time in the case.
  action: Open the case
