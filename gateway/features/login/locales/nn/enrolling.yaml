# A mobile is registered at login, and the link is opened elsewhere.
enrolling:
  elsewhere: Opne lenkja der du logga inn
  elsewhere_words: Lenkja verkar berre i nettlesaren der du skreiv passordet. Kopier henne dit, eller logg inn her og bruk den nye lenkja du får.
