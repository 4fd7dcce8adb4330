# Enrolling a mobile number at login.
enrolling:
  app_instead: Har du utanlandsk nummer? Bruk ein autentiseringsapp i staden
  elsewhere: Opne lenkja der du logga inn
  elsewhere_words: Lenkja verkar berre i nettlesaren der du skreiv passordet. Kopier henne dit, eller logg inn her og bruk den nye lenkja du får.
