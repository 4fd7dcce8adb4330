sms: "{code} er koden som knyter dette mobilnummeret til brukaren din i Entreprenørportalen. Han gjeld til kl. {until}. Ikkje gi han til andre."
