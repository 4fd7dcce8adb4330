email:
  subject: A file could not be accepted
  body: |
    Hello,

    The file {filename} in {case} did not pass our checks.

    Reason: {reason}

    Please upload a new file to the case.
  action: Open the case
