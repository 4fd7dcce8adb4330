next:
  yours:
    accept_notice: Er alt i orden, tar du meldingen til etterretning. Ellers ber du om opplysninger.
    approve_documentation: Dokumentasjonen er levert. Kontroller den, og godkjenn eller send den tilbake.
    close: Er alt i orden, tar du meldingen til etterretning. Ellers ber du om opplysninger.
    prepare_appeal: Behandle klagen.
    assign: Ta saken for å begynne.
    propose_decision: 'Vurder saken: be om opplysninger eller foreslå vedtak.'
    answer_statement: 'Vurder saken: be om opplysninger eller gi uttalelse.'
    accept_supplement: Søkeren har svart. Les svarene og godta dem, eller spør på nytt.
    decide: 'Forslaget venter på deg: fatt vedtak, eller send det tilbake.'
decision:
  news_since: Søkeren har sendt noe nytt etter at forslaget ble skrevet.
  see_messages: Se beskjedene
  returned: '{name} sendte forslaget tilbake'
take_over:
  title: Overta saken fra {name}
  words: "{name} behandler saken nå, og får beskjed når du overtar den."
  submit: Ja, overta saken
refusal:
  HandledByAnother: En annen behandler saken nå.
note:
  write: Skriv et internt notat
  save: Lagre notat
dialogue:
  send_to_firm: Send til foretaket
question:
  open: Ubesvart spørsmål
  for_firm: Vi har spurt dere om noe. Svar under Beskjeder.
  delay: Klageren ber om at vedtaket ikke settes i verk før klagen er avgjort (forvaltningsloven §[deferral]). Svar i en beskjed.
  asked: Foretaket har stilt et spørsmål, og venter på svar.
  read: Les og svar
  settle: Trenger ikke svar
  sent: Spørsmålet deres er sendt. Vi svarer her.
timeline:
  take_back_proposal: Forslaget er tatt tilbake
  settle_question: Spørsmål er avklart
  message: Ny beskjed
  note: Nytt internt notat
  save_form: Utkastet er endret
  prepare_letter: Utkast til mangelbrev lagret
withdraw_news:
  title: Ta ned nyheten
  words: Ingen utenom redaksjonen kan lese den lenger. Teksten blir liggende som utkast.
  submit: Ja, ta den ned
may_not_apply: Trenger du å sende inn søknader og meldinger? Be brukeradministratoren i foretaket om rollen Søker.
action:
  take_back_proposal: Ta tilbake forslaget
