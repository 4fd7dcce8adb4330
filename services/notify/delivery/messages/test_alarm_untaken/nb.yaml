sms: "PRØVE: Ingen på vakt tok den ukentlige prøven av vaktvarslingen hos {utility}. Finn ut hvorfor. Svar 1 når du har sett dette."
