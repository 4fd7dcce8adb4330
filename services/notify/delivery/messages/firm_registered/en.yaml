email:
  subject: We have received your firm's registration
  body: |
    Hello,

    {firm} (organisation number {orgnr}) has been registered in Entreprenørportalen. {utility} is now checking the details. We will email you when the firm has been approved.

    You do not need to do anything else now.
