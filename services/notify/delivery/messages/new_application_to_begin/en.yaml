email:
  subject: A draft that follows case {number} is waiting for you
  body: |
    Hello,

    You are to take over the work in case {number} ({type}, {place}) from {former}. {utility} requires a new application for that. We have made a draft with the answers of the old case. Attach the files, look it over and submit it.

    Reason: {reason}
  action: Open the draft
