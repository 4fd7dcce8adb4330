sms: "{code} er koden som stadfestar at det er deg i Entreprenørportalen. Han gjeld til kl. {until}. Ikkje gi han til andre."
