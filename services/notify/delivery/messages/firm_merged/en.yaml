email:
  subject: Two firms have become one
  body: |
    Hello,

    {utility} has merged {gone} (organisation number {gone_orgnr}) with {firm} (organisation number {orgnr}). The users and the running cases come along.

    If you think this is wrong, please contact {utility}.
