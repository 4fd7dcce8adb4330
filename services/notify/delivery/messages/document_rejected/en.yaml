email:
  subject: A file could not be accepted
  body: |
    Hello,

    The file {filename} in {case} did not pass inspection.

    Reason: {reason}

    Please upload a new file in the case.
  action: Open the case
