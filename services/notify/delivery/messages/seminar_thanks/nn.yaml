email:
  subject: "Takk for oppmøtet: {title}"
  body: |
    Hei!

    {note}

    På sida til fagdagen kan de seie kva de syntest. Presentasjonar og bilete som vi legg ut, finn de også der.
  action: Sjå fagdagen og gi tilbakemelding
