audit:
  value:
    change:
      ansattporten_linked: Kopla til Ansattporten
      ansattporten_unlinked: Koplinga til Ansattporten fjerna
      passkey_added: Passnøkkel lagd til
      passkey_removed: Passnøkkel fjerna
      recovery_codes_made: Nye reservekodar
      totp_added: App lagd til
      totp_removed: App fjerna
    how:
      changed: Bytt
      reset: Nullstilt
    kind:
      connection: Tilkopling
      flushing: Spyling
      inspection: Synfaring
      meter: Vassmålar
      shut_off: Avstenging
      tapping: Anboring
      turn_on: Påsetjing
    language:
      en: Engelsk
      nb: Bokmål
      nn: Nynorsk
    purpose:
      address: Ny adresse
      confirmation: Stadfesting
      enrolment: Registrering av mobil
      firm_registration: Registrering av føretak
      invitation: Invitasjon
      invoice: Faktura
      login: Innlogging
      mobile: Nytt mobilnummer
      password_reset: Nytt passord
      registration: Registrering
      step_up: Ny stadfesting
    reason:
      checksum: Feil kontrollsum
      encrypted: Kryptert fil
      has_programs: Inneheld program
      infected: Virus
      nested: Arkiv i arkiv
      size: Feil storleik
      too_complex: For samansett fil
      too_large_image: For stort bilete
      type_mismatch: Innhaldet passar ikkje til filnamnet
      type_not_allowed: Filtypen er ikkje tillaten
      unreadable: Kan ikkje lesast
    severity:
      major: Alvorleg
      minor: Mindre
    side:
      firm: Føretaket
      utility: Vassverket
    state:
      approved: Godkjend
      refused: Avslått
      verified: Kontrollert
    status:
      merged: Slått saman
      registering: Under registrering
      sent: Sendt
      told: Varsla
      waiting: Ventar
    step:
      admitted: Teken under behandling
      timely: I tide
      announced: Varsla
      dropped: Varselet er trekt
      reversed: Gjort om av eige tiltak
      overturned: Gjort om
      cancelled: Registrert ved ein feil
      rejected: Avvist
      sent_on: Sendt til klageinstansen
      upheld: Halde ved lag
      withdrawn: Trekt
    to:
      firm: Føretaket
      utility: Vassverket
    waiting_on:
      firm: Føretaket
      nobody: Ingen
      utility: Vassverket
    what:
      accepted: Godteke
      application: Søknad
      documentation: Dokumentasjon
      ended: Avslutta
      followed_up: Følgt opp
      joined: Fekk tilgang
      left: Slutta
      lifted: Skjerming oppheva
      locked: Låst
      rejected: Avvist
      removed: Fjerna
      roles: Roller endra
      shielded: Skjerma
      unlocked: Låst opp
      uploaded: Lasta opp
    when:
      before: Før fristen
      overdue: Etter fristen
    why:
      credentials_changed: Passord eller andre trinn endra
      ended: Avslutta
      ended_elsewhere: Logga ut frå ei anna eining
      expired: Gått ut
      factor: Feil kode eller nøkkel
      gone: Kontoen finst ikkje lenger
      key_revoked: API-nøkkel avslutta
      lifted: Oppheva
      locked: Låst
      logged_out: Logga ut
      merged: Slått saman
      no_role: Inga rolle
      password: Feil passord
      renamed: Nytt namn
