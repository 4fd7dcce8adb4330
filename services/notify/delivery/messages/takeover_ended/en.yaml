email:
  subject: "The request to take over case {number} has ended"
  body: |
    Hello,

    The request by {name} to take over case {number} {settled}.

    {said}
  action: View the requests
