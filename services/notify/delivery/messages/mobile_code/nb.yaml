sms: "{code} er koden som gjør dette til det nye mobilnummeret ditt i Entreprenørportalen. Den gjelder til kl. {until}. Ikke gi den til andre."
