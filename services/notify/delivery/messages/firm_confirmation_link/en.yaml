email:
  subject: Are your firm's details still correct?
  body: |
    Hello,

    Once a year, we ask you to check the details that {utility} holds about {firm}: name, phone number, email address and trades. If they are correct, use the button to confirm. If not, log in and update them under Your firm.

    The link works once and is valid until {until}.
  action: Review and confirm
