email:
  subject: We have received the registration of the firm
  body: |
    Hello,

    {firm} (organisation number {orgnr}) has been registered in Entreprenørportalen. {utility} is now checking the information. You will receive an e-mail when the firm has been approved.

    There is nothing more for you to do now.
