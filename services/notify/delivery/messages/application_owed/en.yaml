email:
  subject: '{type} after urgent work is waiting for you'
  body: |
    Hello,

    You have worked in an emergency: {place}.

    We have made a draft for you. Complete and submit it, with documentation of what was built. If you dug in a road or a park, you must also apply to the municipality for a digging permit afterwards.
  action: Open the draft
