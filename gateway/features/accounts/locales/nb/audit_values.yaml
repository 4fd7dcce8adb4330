audit:
  value:
    change:
      ansattporten_linked: Koblet til Ansattporten
      ansattporten_unlinked: Koblingen til Ansattporten fjernet
      passkey_added: Passnøkkel lagt til
      passkey_removed: Passnøkkel fjernet
      recovery_codes_made: Nye reservekoder
      totp_added: App lagt til
      totp_removed: App fjernet
    how:
      changed: Byttet
      reset: Nullstilt
    kind:
      connection: Tilkobling
      flushing: Spyling
      inspection: Befaring
      meter: Vannmåler
      shut_off: Avstenging
      tapping: Anboring
      turn_on: Påsetting
    language:
      en: Engelsk
      nb: Bokmål
      nn: Nynorsk
    purpose:
      address: Ny adresse
      confirmation: Bekreftelse
      enrolment: Registrering av mobil
      firm_registration: Registrering av foretak
      invitation: Invitasjon
      invoice: Faktura
      login: Innlogging
      mobile: Nytt mobilnummer
      password_reset: Nytt passord
      registration: Registrering
      step_up: Ny bekreftelse
    reason:
      checksum: Feil kontrollsum
      encrypted: Kryptert fil
      has_programs: Inneholder programmer
      infected: Virus
      nested: Arkiv i arkiv
      size: Feil størrelse
      too_complex: For sammensatt fil
      too_large_image: For stort bilde
      type_mismatch: Innholdet passer ikke til filnavnet
      type_not_allowed: Filtypen er ikke tillatt
      unreadable: Kan ikke leses
    severity:
      major: Alvorlig
      minor: Mindre
    side:
      firm: Foretaket
      utility: Vannverket
    state:
      approved: Godkjent
      refused: Avslått
      verified: Kontrollert
    status:
      merged: Slått sammen
      registering: Under registrering
      sent: Sendt
      told: Varslet
      waiting: Venter
    step:
      admitted: Tatt under behandling
      timely: I tide
      announced: Varslet
      dropped: Varselet er trukket
      reversed: Omgjort av eget tiltak
      overturned: Omgjort
      cancelled: Registrert ved en feil
      rejected: Avvist
      sent_on: Sendt til klageinstansen
      upheld: Opprettholdt
      withdrawn: Trukket
    to:
      firm: Foretaket
      utility: Vannverket
    waiting_on:
      firm: Foretaket
      nobody: Ingen
      utility: Vannverket
    what:
      accepted: Godtatt
      application: Søknad
      documentation: Dokumentasjon
      ended: Avsluttet
      followed_up: Fulgt opp
      joined: Fikk tilgang
      left: Sluttet
      lifted: Skjerming opphevet
      locked: Låst
      rejected: Avvist
      removed: Fjernet
      roles: Roller endret
      shielded: Skjermet
      unlocked: Låst opp
      uploaded: Lastet opp
    when:
      before: Før fristen
      overdue: Etter fristen
    why:
      credentials_changed: Passord eller andre trinn endret
      ended: Avsluttet
      ended_elsewhere: Logget ut fra en annen enhet
      expired: Utløpt
      factor: Feil kode eller nøkkel
      gone: Kontoen finnes ikke lenger
      key_revoked: API-nøkkel avsluttet
      lifted: Opphevet
      locked: Låst
      logged_out: Logget ut
      merged: Slått sammen
      no_role: Ingen rolle
      password: Feil passord
      renamed: Nytt navn
