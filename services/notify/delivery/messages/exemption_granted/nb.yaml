email:
  subject: Dere kan sende inn selv om portalen er stengt
  body: |
    Hei!

    {utility} har gitt dere unntak fra nedetiden for {what}, til {until}.

    Begrunnelse: {reason}
  action: Åpne portalen
