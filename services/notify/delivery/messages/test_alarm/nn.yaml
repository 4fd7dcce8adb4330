sms: "PRØVE: Dette er den vekentlege prøva av vaktvarslinga hos {utility}. Trykk 1 når vi ringjer, eller svar 1."
