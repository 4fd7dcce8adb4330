trail:
  did:
    appeal_prepared: Klage klargjort for klageinstansen
action:
  prepare_appeal: Skriv brev til klageinstansen
timeline:
  prepare_appeal: Vedtaket står, og klagen skal til klageinstansen
reason:
  appeal_not_prepared: Skriv brevet til klageinstansen først.
documents:
  letter:
    appeal: Til klageinstansen
appeals:
  the_body: klageinstansen
  letter: Brev til klageinstansen
  letter_words: |-
    Vi sender klagen i sak {number} til dere for avgjørelse (forvaltningsloven §[forwarding]).

    Vi har vurdert klagen og endrer ikke vedtaket.
  prepare_again: Skriv brevet på nytt
  kept: Vi endrer ikke vedtaket, og sender klagen til klageinstansen.
  to_send: Send klagen til klageinstansen.
  send_to: 'Send den til: {body}'
  goes_to: 'Vi sender klagen til: {body}'
  lies_with: 'Sendt {day} til: {body}'
  package: Pakken har brevet med klagen og vurderingen, og dokumentene i saken. Skjermede dokumenter er med og er merket. Interne er ikke med.
  two_cases: Klagen er en egen sak. Ta med dokumentene fra begge sakene.
  being_written: Brevet lages. Pakken er klar om et øyeblikk.
  as_pdf: Last ned som én PDF
  as_zip: Last ned som ZIP
  sent_words: Trykk når du har sendt pakken. Søkeren får beskjed.
