sms: "PRØVE: Ingen på vakt tok den vekentlege prøva av vaktvarslinga hos {utility}. Finn ut kvifor. Svar 1 når du har sett dette."
