email:
  subject: Keep your documentation of the emergency work
  body: |
    Hello,

    You carried out emergency work at {place}.

    The work must be reported, but not by you. {type} is submitted by: {senders}

    Keep the following and give it to the firm that did the plumbing:

    {parts}

    If you dug in a road or a park, you must also apply to the municipality for a retrospective excavation permit.
  action: Read about the notice
