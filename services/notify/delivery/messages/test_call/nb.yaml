sms: "Dette er en prøve av varslingen fra {utility}. Du trenger ikke gjøre noe."
