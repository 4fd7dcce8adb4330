sms: "{code} er koden for å få varsel om vannet fra {utility}. Gyldig til {until}. Ikke del den."
