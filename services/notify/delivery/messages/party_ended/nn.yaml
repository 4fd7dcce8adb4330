email:
  subject: De er ikkje lenger med på sak {number}
  body: |
    Hei!

    De er ikkje lenger med på sak {number} ({type}, {place}), som {firm} har hos {utility}. De ser ikkje saka i portalen meir.
