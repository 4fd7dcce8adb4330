email:
  subject: Keep the documentation of the urgent work
  body: |
    Hello,

    You have worked in an emergency: {place}.

    A notice of the work must follow, but not from you. {type} is sent in by others: {senders}

    Keep this, and give it to the firm that did the plumbing:

    {parts}

    If you dug in a road or a park, you must also apply to the municipality for a digging permit afterwards.
  action: Read about the notice
