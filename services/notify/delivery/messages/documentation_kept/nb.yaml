email:
  subject: Ta vare på dokumentasjonen etter hastearbeidet
  body: |
    Hei!

    Dere har gjort arbeid i en akutt hendelse: {place}.

    Arbeidet skal meldes etterpå, men ikke av dere. {type} sendes inn av andre: {senders}

    Ta vare på dette, og gi det til foretaket som gjorde rørarbeidet:

    {parts}

    Har dere gravd i vei eller park, må dere også søke kommunen om gravetillatelse i ettertid.
  action: Les om meldingen
