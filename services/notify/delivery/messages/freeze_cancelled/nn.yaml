email:
  subject: Nedetida i Entreprenørportalen er avlyst
  body: |
    Hei!

    Nedetida vi har skrive om, frå {starts} til {ends}, blir det ikkje noko av. Fristar som var flytta, er tilbake der dei var.
  action: Opne portalen
