email:
  subject: "The water can be turned on: {number}"
  body: |
    Hello,

    The fault in case {number} ({place}) is reported as repaired, and the water is still off. Turn it on, and record that in the list “The water is still off”.
  action: Open the case
