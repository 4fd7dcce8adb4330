email:
  subject: Det nye namnet er godkjent
  body: |
    Hei!

    De heiter {firm} hos {utility} frå no av.
