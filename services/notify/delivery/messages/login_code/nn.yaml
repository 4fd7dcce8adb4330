sms: "{code} er innloggingskoden din til Entreprenørportalen. Han gjeld til kl. {until}. Vi ber deg aldri om å gi han til andre."
