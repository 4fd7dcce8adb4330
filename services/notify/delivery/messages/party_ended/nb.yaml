email:
  subject: Dere er ikke lenger med på sak {number}
  body: |
    Hei!

    Dere er ikke lenger med på sak {number} ({type}, {place}), som {firm} har hos {utility}. Dere ser ikke saken i portalen mer.
