# Subscribing to and unsubscribing from news by email.
news_mail:
  title: Nyheter på e-post
  email: E-postadresse
  email_help: Du får en lenke for å bekrefte adressen.
  ask: Abonner
  asked: Sjekk e-posten din
  asked_words: Du får nyheter når du har trykket på lenken vi sendte.
  confirm: Vil du ha nyheter på e-post?
  confirm_button: Bekreft
  confirmed: Du får nyheter på e-post
  end: Vil du slutte å få nyheter på e-post?
  end_button: Avslutt
  ended: Du får ikke flere nyheter på e-post
