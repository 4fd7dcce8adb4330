# News by mail: the pages that ask, confirm and end.
news_mail:
  title: News by e-mail
  email: E-mail address
  email_help: You get a link to confirm the address.
  ask: Subscribe
  asked: See your e-mail
  asked_words: You get news when you have pressed the link we sent.
  confirm: Do you want news by e-mail?
  confirm_button: Confirm
  confirmed: You get news by e-mail
  end: Do you want to stop getting news by e-mail?
  end_button: Stop
  ended: You get no more news by e-mail
