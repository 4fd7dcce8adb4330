email:
  subject: A draft to replace case {number} is ready for you
  body: |
    Hello,

    You are taking over the work in case {number} ({type}, {place}) from {former}. {utility} requires a new application, so we have created a draft with the answers from the old case. Attach your files, check the draft and submit it.

    Reason: {reason}
  action: Open the draft
