email:
  subject: De kan sende inn sjølv om portalen er stengd
  body: |
    Hei!

    {utility} har gitt dykk unntak frå nedetida for {what}, til {until}.

    Grunngiving: {reason}
  action: Opne portalen
