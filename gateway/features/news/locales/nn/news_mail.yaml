# Subscribing to and unsubscribing from news by email.
news_mail:
  title: Nyhende på e-post
  email: E-postadresse
  email_help: Du får ei lenkje for å stadfeste adressa.
  ask: Abonner
  asked: Sjekk e-posten din
  asked_words: Du får nyhende når du har trykt på lenkja vi sende.
  confirm: Vil du ha nyhende på e-post?
  confirm_button: Stadfest
  confirmed: Du får nyhende på e-post
  end: Vil du slutte å få nyhende på e-post?
  end_button: Avslutt
  ended: Du får ikkje fleire nyhende på e-post
