email:
  subject: 'Documentation is missing in case {number}'
  body: |
    Hello,

    The deadline has passed in case {number} ({type}, {place}), and {missing}. {firm} has been notified.
  action: Open the case
