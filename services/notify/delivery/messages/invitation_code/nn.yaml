sms: "{code} er koden som stadfestar mobilnummeret ditt i Entreprenørportalen. Han gjeld til kl. {until}. Ikkje gi han til andre."
