sms: "{code} er koden som bekrefter at det er deg i Entreprenørportalen. Den gjelder til kl. {until}. Ikke gi den til andre."
