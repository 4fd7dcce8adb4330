record:
  sent_by: Sendt av
  generated: Dokumentet gjev att det som vart sendt i Entreprenørportalen.
  enclosures.one: Éi fil følgde med. Ho er eit eige dokument i saka.
  enclosures.other: '{count} filer følgde med. Dei er eigne dokument i saka.'
  filename:
    application: Innsendt skjema
    answer: Svar
    message: Melding
    appeal: Klage
    outcome: Utfall
  title:
    application: 'Innsendt skjema: {type}'
    answer: Svar på mangelbrev {letter}
    supplement: Ettersending
    message_in: Melding frå føretaket
    message_out: Melding til føretaket
    accept_notice: Meldinga er teken til vitande
    waive_items: Punkt i mangelbrev {letter} er fråfalne
    withdraw_letter: Mangelbrev {letter} er trekt
    deliver_completion: Ferdigmelding
    return_documentation: Sluttdokumentasjonen må rettast
    approve_documentation: Sluttdokumentasjonen er godkjend
    answer_duty: Melding om oppfylt plikt
    withdraw: Saka er trekt
    close: Saka er avslutta
    reopen_notice: Meldinga er opna att
    reopen: Saka er opna att
    lapse: Løyvet har falle bort
    appeal: Klage på vedtak
    withdraw_appeal: Klaga er trekt
    admit_appeal: Klaga blir teken til behandling
    reject_appeal: Klaga er avvist
    send_on_appeal: Klaga er send til klageinstansen
    overturn_decision: Vedtaket er oppheva etter klage
    uphold_decision: Vedtaket står ved lag etter klage
