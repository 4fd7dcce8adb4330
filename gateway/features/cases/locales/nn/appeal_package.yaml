trail:
  did:
    appeal_prepared: Klage klargjord for klageinstansen
action:
  prepare_appeal: Skriv brev til klageinstansen
timeline:
  prepare_appeal: Vedtaket står, og klaga skal til klageinstansen
reason:
  appeal_not_prepared: Skriv brevet til klageinstansen først.
documents:
  letter:
    appeal: Til klageinstansen
appeals:
  the_body: klageinstansen
  letter: Brev til klageinstansen
  letter_words: |-
    Vi sender klaga i sak {number} til dykk for avgjerd (forvaltningslova §[forwarding]).

    Vi har vurdert klaga og endrar ikkje vedtaket.
  prepare_again: Skriv brevet på nytt
  kept: Vi endrar ikkje vedtaket, og sender klaga til klageinstansen.
  to_send: Send klaga til klageinstansen.
  send_to: 'Send ho til: {body}'
  goes_to: 'Vi sender klaga til: {body}'
  lies_with: 'Send {day} til: {body}'
  package: Pakken har brevet med klaga og vurderinga, og dokumenta i saka. Skjerma dokument er med og er merkte. Interne er ikkje med.
  two_cases: Klaga er ei eiga sak. Ta med dokumenta frå begge sakene.
  being_written: Brevet blir laga. Pakken er klar om litt.
  as_pdf: Last ned som éin PDF
  as_zip: Last ned som ZIP
  sent_words: Trykk når du har sendt pakken. Søkjaren får beskjed.
