# Enrolling a mobile number at login.
enrolling:
  app_instead: Har du utenlandsk nummer? Bruk en autentiseringsapp i stedet
  elsewhere: Åpne lenken der du logget inn
  elsewhere_words: Lenken virker bare i nettleseren der du skrev passordet. Kopier den dit, eller logg inn her og bruk den nye lenken du får.
