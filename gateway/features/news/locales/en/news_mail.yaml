# Subscribing to and unsubscribing from news by email.
news_mail:
  title: News by email
  email: Email address
  email_help: We will send you a link to confirm the address.
  ask: Subscribe
  asked: Check your email
  asked_words: Open the link we sent you to start receiving news.
  confirm: Do you want to receive news by email?
  confirm_button: Confirm
  confirmed: You are subscribed to news by email
  end: Do you want to unsubscribe from news by email?
  end_button: Unsubscribe
  ended: You have unsubscribed from news by email
