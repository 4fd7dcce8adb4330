email:
  subject: Ta vare på dokumentasjonen etter hastearbeidet
  body: |
    Hei!

    De har gjort arbeid i ei akutt hending: {place}.

    Arbeidet skal meldast etterpå, men ikkje av dykk. {type} blir send inn av andre: {senders}

    Ta vare på dette, og gi det til føretaket som gjorde røyrarbeidet:

    {parts}

    Har de grave i veg eller park, må de òg søkje kommunen om graveløyve i ettertid.
  action: Les om meldinga
