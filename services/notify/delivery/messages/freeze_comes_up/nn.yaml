sms: "Sak {number} ventar på svar frå dykk. Portalen tek ikkje imot ettersendingar frå {starts}. Svar før det: {link}"
email:
  subject: Svar i sak {number} før portalen stengjer
  body: |
    Hei!

    {utility} ventar på svar frå dykk på eit mangelbrev i sak {number} ({type}, {place}). Frå {starts} til {ends} kan de ikkje ettersende dokument.

    Send gjerne svaret før det, så blir saka oppdatert. Fristen er {due}.
  action: Svar på mangelbrevet
