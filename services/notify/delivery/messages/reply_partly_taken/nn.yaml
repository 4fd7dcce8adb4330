email:
  subject: Svaret ditt er lagt på saka, men ikkje alt kom med
  body: |
    Hei!

    Svaret du sende på e-post, står no som ein beskjed på saka. Dette kom ikkje med i beskjeden, og finst berre i den opphavlege e-posten, som er lagd ved henne:

    {left_out}

    Ein beskjed har plass til 4 000 teikn og 19 vedlegg, og tomme filer blir ikkje tekne imot. Send resten i portalen.

    Var det ikkje du som skreiv, så gi oss beskjed med ein gong.
  action: Sjå saka
