sms: "{utility} har svart på førespurnaden i sak {number}. Les fråsegna: {link}"
email:
  subject: Førehandsfråsegn i sak {number}
  body: |
    Hei!

    {utility} har gitt fråsegn i sak {number} ({type}, {place}). Brevet ligg mellom dokumenta i saka.
  action: Les fråsegna
