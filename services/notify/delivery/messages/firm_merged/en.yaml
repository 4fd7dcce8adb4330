email:
  subject: Two firms have been merged
  body: |
    Hello,

    {utility} has merged {gone} (organisation number {gone_orgnr}) with {firm} (organisation number {orgnr}). Users and open cases have been transferred.

    If you think this is wrong, please contact {utility}.
