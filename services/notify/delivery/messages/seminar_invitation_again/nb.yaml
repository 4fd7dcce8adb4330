email:
  subject: "Husk å melde på: {title}"
  stop: Ikke inviter oss til flere fagdager
  body: |
    Hei!

    Det er fortsatt ledige plasser på {title}. Siste dag for påmelding er {day}.

    {items}
    {place}

    Kommer dere ikke, trenger dere ikke gjøre noe.
  action: Se programmet og meld på
