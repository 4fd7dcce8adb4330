sms: "{code} er koden som bekrefter mobilnummeret ditt i Entreprenørportalen. Den gjelder til kl. {until}. Ikke gi den til andre."
