sms: "{utility} har svart på forespørselen i sak {number}. Les uttalelsen: {link}"
email:
  subject: Forhåndsuttalelse i sak {number}
  body: |
    Hei!

    {utility} har gitt uttalelse i sak {number} ({type}, {place}). Brevet ligger blant dokumentene i saken.
  action: Les uttalelsen
