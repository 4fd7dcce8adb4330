sms: "Dette er ei prøve av varslinga frå {utility}. Du treng ikkje gjere noko."
