sms: "{code} er innloggingskoden din til Entreprenørportalen. Den gjelder til kl. {until}. Vi ber deg aldri om å oppgi den til andre."
