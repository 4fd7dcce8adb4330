chapters:
  - {slug: innlogging, portal: contractor, group: begin, position: 20}
help:
  contractor:
    /glemt-passord: innlogging#glemt-passord
    /logg-inn: innlogging
    /logg-inn/ansattporten: innlogging#ansattporten
    /logg-inn/ansattporten/svar: innlogging#ansattporten
    /logg-ut/ansattporten: innlogging#ansattporten
    /logg-inn/kode: innlogging#far-du-ikke-koden
    /logg-inn/mobil: innlogging#forste-gang-med-to-trinn
    /min-side/sikkerhet: innlogging
    /min-side/sikkerhet/ansattporten: innlogging#ansattporten
    /min-side/sikkerhet/ansattporten/koble: innlogging#ansattporten
    /min-side/sikkerhet/app: innlogging
    /min-side/sikkerhet/bekreft: innlogging#far-du-ikke-koden
    /min-side/sikkerhet/hendelser: innlogging#automatisk-utlogging
    /min-side/sikkerhet/koder: innlogging#mistet-telefonen
    /min-side/sikkerhet/mobil: innlogging#mistet-telefonen
    /min-side/sikkerhet/passnokler: innlogging
    /min-side/sikkerhet/passord: innlogging#glemt-passord
    /nytt-passord: innlogging#glemt-passord
  operator:
    /glemt-passord: ansatt#mistet-telefonen
    /logg-inn: ansatt#logg-inn
    /logg-inn/kode: ansatt#logg-inn
    /logg-inn/mobil: ansatt#logg-inn
    /min-side/sikkerhet: ansatt#mistet-telefonen
    /min-side/sikkerhet/app: ansatt#mistet-telefonen
    /min-side/sikkerhet/bekreft: ansatt#logg-inn
    /min-side/sikkerhet/hendelser: ansatt#logg-inn
    /min-side/sikkerhet/koder: ansatt#mistet-telefonen
    /min-side/sikkerhet/mobil: ansatt#mistet-telefonen
    /min-side/sikkerhet/passnokler: ansatt#logg-inn
    /min-side/sikkerhet/passord: ansatt#logg-inn
    /nytt-passord: ansatt#mistet-telefonen
