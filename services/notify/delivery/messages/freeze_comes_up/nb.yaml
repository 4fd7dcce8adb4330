sms: "Sak {number} venter på svar fra dere. Portalen tar ikke imot ettersendinger fra {starts}. Svar før det: {link}"
email:
  subject: Svar i sak {number} før portalen stenger
  body: |
    Hei!

    {utility} venter på svar fra dere på et mangelbrev i sak {number} ({type}, {place}). Fra {starts} til {ends} kan dere ikke ettersende dokumenter.

    Send gjerne svaret før det, så blir saken oppdatert. Fristen er {due}.
  action: Svar på mangelbrevet
