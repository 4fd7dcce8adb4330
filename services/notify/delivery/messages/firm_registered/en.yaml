email:
  subject: We have received your firm's registration
  body: |
    Hello,

    {firm} (organisation number {orgnr}) has been registered in Entreprenørportalen. {utility} is now checking the details. We expect to answer by email by {day}.

    You do not need to do anything else now.
