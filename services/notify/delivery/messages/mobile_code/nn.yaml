sms: "{code} er koden som gjer dette til det nye mobilnummeret ditt i Entreprenørportalen. Han gjeld til kl. {until}. Ikkje gi han til andre."
