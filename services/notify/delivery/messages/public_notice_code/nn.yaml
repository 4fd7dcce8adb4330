sms: "{code} er koden for å få varsel om vatnet frå {utility}. Gyldig til {until}. Ikkje del han."
