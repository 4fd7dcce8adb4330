# The demo's utilities, all fictional. Everything that differs between utilities is configured in a file like this one,
# not in code.
#
# hosts: host names of the two portals; the port is the instance's.
# theme: a class in gateway/ui/static/css/themes.css.
# languages: the languages offered; the first is the default.
# opens_at: when firms may start submitting cases; an administrator can change it later.
# coordinate_system: the EPSG code for surveys (innmåling), by default 25832. 25832, 25833 and 25835 are EUREF89 UTM
# zones 32, 33 and 35; 5105 to 5130 are the NTM zones.
# private_forms: the URL of the forms for private individuals.
# letterhead: the postal address, phone and e-mail that letters carry.
# centre: the initial map centre, in degrees.
# training: marks the training utility. It shows the real utility's duty number and has no on-call staff.
# two_factor: the date from which two-factor login is required, and the utility's explanation.
utilities:
  - utility: fjordby
    name: Fjordby Vann
    short_name: Fjordby Vann
    logo_text: Fjordby Vann
    letterhead: {postal_address: "Postboks 100\n5001 Fjordby", phone: "+4755500000", email: post@vann.example}
    theme: fjord
    centre: {lat: 60.3925, lon: 5.3245}
    languages: [nb, nn, en]
    hosts: {contractor: localhost, operator: operator.localhost}
    duty_phone: "+4712345678"
    on_call: ["+4799900001", "+4799900002"]
    opens_at: 2023-03-13T07:00:00+01:00
    coordinate_system: 25832
    private_forms: https://www.fjordby.example/skjema
    two_factor:
      since: 2023-09-26T00:00:00+02:00
      why:
        nb: Et passord alene kan komme på avveie. Med to trinn vet vi at det virkelig er deg som logger inn. Derfor ber vi alle i Entreprenørportalen og Operatørportalen om en kode i tillegg til passordet.
        nn: Eit passord åleine kan kome på avvegar. Med to steg veit vi at det verkeleg er deg som loggar inn. Difor ber vi alle i Entreprenørportalen og Operatørportalen om ein kode i tillegg til passordet.
        en: A password alone can go astray. With two steps we know that whoever logs in is who they say they are. That is why we ask everyone in both portals for a code as well as the password.
    contacts:
      - {purpose: portal_help, name: Brukerstøtte, phone: "+4755500021", email: portalhjelp@vann.example, hours: "Hverdager kl. 8–15"}
      - {purpose: case_help, name: Kundesenteret, phone: "+4755500022", email: saker@vann.example, hours: "Hverdager kl. 9–14"}
      - {purpose: firm_registration, name: Kundesenteret, email: foretak@vann.example}
      - {purpose: project, name: Prosjektleder for portalen, email: prosjekt@vann.example}
      - {purpose: emergency, name: Vaktsentralen, phone: "+4712345678", hours: hele døgnet}
  - utility: vestvik
    name: Vestvik vatn og avløp
    short_name: Vestvik VA
    logo_text: Vestvik VA
    letterhead: {postal_address: "Rådhusvegen 1\n5350 Vestvik", phone: "+4755500030", email: post@vestvik.example}
    theme: furu
    centre: {lat: 60.3605, lon: 5.0903}
    languages: [nn, nb, en]
    hosts: {contractor: vestvik.localhost, operator: operator.vestvik.localhost}
    duty_phone: "+4712345680"
    on_call: ["+4799900004"]
    opens_at: 2024-01-08T07:00:00+01:00
    private_forms: https://www.vestvik.example/skjema-for-private
    two_factor:
      since: 2024-01-08T00:00:00+01:00
      why:
        nb: Vestvik VA gir innsyn i andres eiendommer. Da holder det ikke med et passord alene.
        nn: Vestvik VA gir innsyn i eigedomane til andre. Då held det ikkje med eit passord åleine.
        en: Vestvik VA gives access to other people's properties. A password alone is not enough for that.
    contacts:
      - {purpose: portal_help, name: Brukarstøtte, phone: "+4755500031", email: portalhjelp@vestvik.example, hours: "Kvardagar kl. 8–15.30"}
      - {purpose: firm_registration, name: Kundesenteret, email: foretak@vestvik.example}
      - {purpose: emergency, name: Vakta, phone: "+4712345680", hours: heile døgnet}
  - utility: ovingsvann
    name: Øvingsvann
    short_name: Øvingsvann
    logo_text: Øvingsvann
    letterhead: {postal_address: "Øvingsveien 1\n5001 Fjordby", phone: "+4755500000", email: post@oving.example}
    theme: lyng
    centre: {lat: 60.3925, lon: 5.3245}
    languages: [nb, nn, en]
    hosts: {contractor: ovingsvann.localhost, operator: operator.ovingsvann.localhost}
    training: true
    duty_phone: "+4712345678"
    on_call: []
    contacts:
      - {purpose: portal_help, name: Hjelp med øvingen, email: portalhjelp@ovingsvann.example}
