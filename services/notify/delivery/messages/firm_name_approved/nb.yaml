email:
  subject: Det nye navnet er godkjent
  body: |
    Hei!

    Dere heter {firm} hos {utility} fra nå av.
