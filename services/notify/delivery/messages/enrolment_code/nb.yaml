sms: "{code} er koden som knytter dette mobilnummeret til brukeren din i Entreprenørportalen. Den gjelder til kl. {until}. Ikke gi den til andre."
