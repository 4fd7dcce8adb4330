email:
  subject: Du tek over etter ein kollega
  body: |
    Hei!

    {name} er ikkje lenger brukar hos {place}, og du er vald til å ta over. Dei opne sakene står no på deg, og du får varsla om dei.
  action: Sjå sakene
