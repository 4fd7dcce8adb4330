sms: "PRØVE: Dette er den ukentlige prøven av vaktvarslingen hos {utility}. Trykk 1 når vi ringer, eller svar 1."
