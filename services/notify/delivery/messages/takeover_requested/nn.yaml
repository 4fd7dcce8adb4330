sms: "Eit anna føretak ber om å ta over sak {number}. Svar her: {link}"
email:
  subject: "Eit anna føretak ber om å ta over sak {number}"
  body: |
    Hei!

    {name} ber om å ta over sak {number} ({type}, {place}). Dei skriv:

    {said}

    Saka blir berre flytta dersom de samtykkjer. Førespurnaden går ut {day}.
  action: Svar på førespurnaden
