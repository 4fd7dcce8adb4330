dialogue:
  by_mail: Kom på e-post
  title: Meldinger
  older: Se eldre meldinger
  older_title: Eldre meldinger
  away: Meldingene kan ikke hentes akkurat nå. Last siden på nytt om litt.
  none:
    contractor: Ingen meldinger ennå. Lurer dere på noe, skriv til saksbehandleren her.
    operator: Ingen meldinger ennå.
  utility: Vannverket
  new: Ny melding
  file: Vedlegg
  read_by: Lest av
  unread:
    one: '{count} ulest melding'
    other: '{count} uleste meldinger'
  kind_label: Hva slags melding?
  kind:
    question: Spørsmål
    answer: Svar
    notice: Til orientering
    internal_note: Internt notat
  internal_help: Vises bare for ansatte. Uten vedlegg.
  write:
    contractor: Skriv til {utility}
    operator: Skriv til foretaket
  help: Skal dere svare på et mangelbrev, gjør det under mangelbrevet. Meldinger kan sendes også når innsending er stengt.
  files: Vedlegg
  send: Send melding
field:
  not_in_notes: Et internt notat kan ikke ha vedlegg.
sent_message:
  reply_partly_taken: Svar på en e-post delvis lagt på saken
  reply_taken: Svar på en e-post lagt på saken
trail:
  did:
    mail_answered: Svar på e-post mottatt
    mail_answer_settled: Svar på e-post behandlet
    file_mailed: Fil mottatt på e-post
