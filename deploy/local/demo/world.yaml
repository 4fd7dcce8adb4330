# The demo data. Every name, number and address is fictional.
# Organisation numbers are in the register's test range and have a valid mod 11 check digit.
password: vann-og-avlop-2026
firms:
  - {orgnr: "311153056", name: Fjordby Rør AS, municipality: Fjordby, phone: "+4755500001", post: post@rorlegger.example, professions: [rorlegger], at: [fjordby]}
  - {orgnr: "312124718", name: Sundet Entreprenør AS, municipality: Fjordby, phone: "+4755500002", post: post@entreprenor.example, professions: [entreprenor], at: [fjordby, vestvik]}
  - {orgnr: "313264688", name: Vannplan Rådgivning AS, municipality: Fjordby, phone: "+4755500003", post: post@konsulent.example, professions: [konsulent], at: [fjordby]}
  - {orgnr: "314007913", name: Nordre Rørservice AS, municipality: Fjordby, phone: "+4755500004", post: post@uregistrert.example, professions: [rorlegger], at: [fjordby]}
people:
  - {email: admin@rorlegger.example, name: Ada Rørvik, mobile: "+4790000001", firm: "311153056", roles: [firm_admin]}
  - {email: montor@rorlegger.example, name: Mons Montør, mobile: "+4790000002", firm: "311153056", roles: [applicant]}
  - {email: leder@entreprenor.example, name: Liv Grøfte, mobile: "+4790000003", firm: "312124718", roles: [firm_admin], also_at: [vestvik]}
  - {email: plan@konsulent.example, name: Pål Planlegger, mobile: "+4790000004", firm: "313264688", roles: [firm_admin]}
  - {email: ny@uregistrert.example, name: Nina Ny, firm: "314007913", roles: [firm_admin]}
staff:
  - {email: saksbehandler@vann.example, name: Siri Saksbehandler, mobile: "+4790000011", roles: [caseworker]}
  - {email: godkjenner@vann.example, name: Geir Godkjenner, mobile: "+4790000012", roles: [caseworker, approver]}
  - {email: foretak@vann.example, name: Frida Foretak, mobile: "+4790000013", roles: [firm_registrar]}
  - {email: sone@vann.example, name: Sondre Sone, mobile: "+4790000014", roles: [zone_operator]}
  - {email: vakt@vann.example, name: Vigdis Vakt, mobile: "+4790000015", roles: [duty_officer]}
  - {email: dognvakt@vann.example, name: Dagfinn Døgnvakt, mobile: "+4799900001", roles: [duty_officer]}
  - {email: bakvakt@vann.example, name: Birgit Bakvakt, mobile: "+4799900002", roles: [duty_officer]}
  - {email: redaktor@vann.example, name: Ravn Redaktør, mobile: "+4790000016", roles: [editor]}
  - {email: arkiv@vann.example, name: Arild Arkivar, mobile: "+4790000017", roles: [archivist]}
  - {email: revisor@vann.example, name: Rita Revisor, mobile: "+4790000018", roles: [auditor]}
  - {email: administrator@vann.example, name: Anna Administrator, mobile: "+4790000019", roles: [administrator]}
  - {email: foretak@vestvik.example, name: Frøydis Føretak, mobile: "+4790000021", roles: [firm_registrar, administrator], utility: vestvik}
  - {email: sakshandsamar@vestvik.example, name: Solveig Sakshandsamar, mobile: "+4790000022", roles: [caseworker, approver], utility: vestvik}
roster:
  first: [dognvakt@vann.example, vakt@vann.example]
  second: [bakvakt@vann.example]
zones:
  - {utility: fjordby, code: nord, name: Sone nord, email: sone.nord@vann.example, phone: "+4755500011", kommunenr: "4601", gnr_from: 1, gnr_to: 149}
  - {utility: fjordby, code: sor, name: Sone sør, email: sone.sor@vann.example, phone: "+4755500012", kommunenr: "4601", gnr_from: 150, gnr_to: 399}
  - {utility: vestvik, code: vest, name: Vestsona, email: sone.vest@vestvik.example, phone: "+4755500032", kommunenr: "4602", gnr_from: 1, gnr_to: 399}
crews:
  - {code: nord-1, name: Lag nord, zone: nord}
  - {code: sor-1, name: Lag sør 1, zone: sor}
  - {code: sor-2, name: Lag sør 2, zone: sor}
catalogues:
  - utility: fjordby
    old_forms:
      - {address: FJB-412, code: RORM}
      - {address: paslippsskjema-2021, code: PASL-FETT}
news:
  - slug: nytt-26-januar
    published_at: 2023-01-26T10:00:00+01:00
    title: {nb: Nytt om portalen 26. januar, nn: Nytt om portalen 26. januar, en: "News of the portal, 26 January"}
    lead:
      nb: Søknader om påslipp flytter til portalen, og vi tar ikke imot noe nytt i uke 9 og 10.
      nn: Søknader om påslepp flyttar til portalen, og vi tek ikkje imot noko nytt i veke 9 og 10.
      en: Discharge applications move to the portal, and we take in nothing new in weeks 9 and 10.
    body:
      nb: |
        # Olje- og fettutskillere

        Fra mars søkes det om påslipp bare i portalen, av et foretak som har bruker der. Eiere av utskillere tar kontakt med en rørlegger eller konsulent.

        # Stengt i uke 9 og 10

        - Saker som er i gang, behandles ferdig som før til og med uke 9.
        - Nye søknader og ettersendinger tar vi imot når portalen åpner.
        - Mangler det noe i en sak? Send det så snart dere kan.
        - Haster det, ringer dere Vaktsentralen som vanlig.

        # Skjemaene

        Skjemaene for fagfolk finner dere bare i portalen når den åpner. De som privatpersoner bruker, blir liggende på nettsidene våre.

        # Er foretaket registrert?

        Søk det opp under «Finn foretaket», og registrer det hvis det ikke er der. Sjekk at e-postadressene stemmer. Har en sak fått nytt foretak, sier dere fra til oss.
      nn: |
        # Olje- og feittutskiljarar

        Frå mars søkjer ein om påslepp berre i portalen, gjennom eit føretak som har brukar der. Eigarar av utskiljarar tek kontakt med ein røyrleggjar eller konsulent.

        # Stengt i veke 9 og 10

        - Saker som er i gang, blir ferdig behandla som før til og med veke 9.
        - Nye søknader og ettersendingar tek vi imot når portalen opnar.
        - Manglar det noko i ei sak? Send det så snart de kan.
        - Hastar det, ringjer de Vaktsentralen som vanleg.

        # Skjemaa

        Skjemaa for fagfolk finn de berre i portalen når han opnar. Dei som privatpersonar bruker, blir liggjande på nettsidene våre.

        # Er føretaket registrert?

        Søk det opp under «Finn føretaket», og registrer det om det ikkje er der. Sjekk at e-postadressene stemmer. Har ei sak fått nytt føretak, seier de frå til oss.
      en: |
        # Oil and grease separators

        From March, discharge is applied for in the portal alone, by a firm with a user there. Owners of separators contact a plumber or consultant.

        # Closed in weeks 9 and 10

        - Cases under way are finished as before until the end of week 9.
        - New applications and supplements are taken in when the portal opens.
        - Is something missing in a case? Send it as soon as you can.
        - If it is urgent, call the duty centre as usual.

        # The forms

        Forms for professionals are found in the portal alone when it opens. Those for private persons stay on our website.

        # Is the firm registered?

        Look it up under “Find my firm”, and register it if it is not there. See that the e-mail addresses are right. If a case has got another firm, tell us.
  - slug: nytt-14-februar
    published_at: 2023-02-14T10:00:00+01:00
    title: {nb: Nytt om portalen 14. februar, nn: Nytt om portalen 14. februar, en: "News of the portal, 14 February"}
    lead:
      nb: Vi stenger for søknader fredag 24. februar. Portalen åpner etter planen mandag 13. mars.
      nn: Vi stengjer for søknader fredag 24. februar. Portalen opnar etter planen måndag 13. mars.
      en: We close for applications on Friday 24 February. The portal is planned to open on Monday 13 March.
    body:
      nb: |
        # Hva som er stengt

        Alt som ikke haster. Må en bestilling i en sak gjøres i uke 9 eller 10, avtaler dere det med sonen.

        # Akutte bestillinger

        Vannlekkasjer og lignende meldes på telefon til Vaktsentralen.

        # Ubesvarte mangelbrev

        Søknader der vi har bedt om mer og ikke fått svar, avsluttes nå. Send en ny søknad i portalen.
      nn: |
        # Kva som er stengt

        Alt som ikkje hastar. Må ei bestilling i ei sak gjerast i veke 9 eller 10, avtaler de det med sona.

        # Akutte bestillingar

        Vasslekkasjar og liknande melder de på telefon til Vaktsentralen.

        # Mangelbrev utan svar

        Søknader der vi har bede om meir og ikkje fått svar, blir avslutta no. Send ein ny søknad i portalen.
      en: |
        # What is closed

        Everything that is not urgent. If an order in a case must be done in week 9 or 10, agree on it with the zone.

        # Urgent orders

        Water leaks and the like are reported to the duty centre by phone.

        # Unanswered deficiency letters

        Applications of which we asked more and heard nothing are closed now. Send a new application in the portal.
  - slug: nytt-21-februar
    published_at: 2023-02-21T10:00:00+01:00
    title: {nb: Nytt om portalen 21. februar, nn: Nytt om portalen 21. februar, en: "News of the portal, 21 February"}
    lead:
      nb: Bli med på fagdag tirsdag 7. mars, og lær portalen før den åpner.
      nn: Bli med på fagdag tysdag 7. mars, og lær portalen før han opnar.
      en: Join the seminar on Tuesday 7 March, and learn the portal before it opens.
    body:
      nb: |
        # To puljer

        - Rørleggere og entreprenører: kl. 8.00 til 11.00
        - Konsulenter: kl. 12.30 til 15.30

        # Påmelding

        Si fra innen fredag 3. mars hvor mange dere blir. Invitasjonen kommer også på e-post.

        # Nedetid

        Fra fredag 24. februar til mandag 13. mars kan dere ikke sende søknader eller ettersende dokumenter.
      nn: |
        # To puljar

        - Røyrleggjarar og entreprenørar: kl. 8.00 til 11.00
        - Konsulentar: kl. 12.30 til 15.30

        # Påmelding

        Sei frå innan fredag 3. mars kor mange de blir. Invitasjonen kjem òg på e-post.

        # Nedetid

        Frå fredag 24. februar til måndag 13. mars kan de ikkje sende søknader eller ettersende dokument.
      en: |
        # Two groups

        - Plumbers and contractors: 8.00 to 11.00
        - Consultants: 12.30 to 15.30

        # Signing up

        Tell us by Friday 3 March how many you are. The invitation comes by e-mail as well.

        # Downtime

        From Friday 24 February to Monday 13 March you cannot send applications or further documents.
  - slug: nytt-2-mars
    published_at: 2023-03-02T10:00:00+01:00
    title: {nb: Nytt om portalen 2. mars, nn: Nytt om portalen 2. mars, en: "News of the portal, 2 March"}
    lead:
      nb: Programmet for fagdagen 7. mars er klart.
      nn: Programmet for fagdagen 7. mars er klart.
      en: The programme for the seminar on 7 March is ready.
    body:
      nb: |
        # Program

        Rørleggere og entreprenører kommer før lunsj, konsulenter etter. Begge puljene går gjennom en hel sak, fra søknad til sluttdokumentasjon.
      nn: |
        # Program

        Røyrleggjarar og entreprenørar kjem før lunsj, konsulentar etter. Begge puljane går gjennom ei heil sak, frå søknad til sluttdokumentasjon.
      en: |
        # Programme

        Plumbers and contractors come before lunch, consultants after. Both groups go through a whole case, from the application to the final documentation.
  - slug: nytt-8-mars
    published_at: 2023-03-08T10:00:00+01:00
    title: {nb: Nytt om portalen 8. mars, nn: Nytt om portalen 8. mars, en: "News of the portal, 8 March"}
    lead:
      nb: 150 var med på fagdagen. Portalen åpner mandag 13. mars.
      nn: 150 var med på fagdagen. Portalen opnar måndag 13. mars.
      en: 150 people came to the seminar. The portal opens on Monday 13 March.
    body:
      nb: |
        # Takk for sist

        Rørleggere, entreprenører og konsulenter så portalen i bruk, og stilte gode spørsmål.

        # Åpningen

        Noe kommer til å skurre i starten. Vi retter det underveis, og vil gjerne høre fra dere når noe ikke virker.
      nn: |
        # Takk for sist

        Røyrleggjarar, entreprenørar og konsulentar såg portalen i bruk, og stilte gode spørsmål.

        # Opninga

        Noko kjem til å skurre i starten. Vi rettar det undervegs, og vil gjerne høyre frå dykk når noko ikkje verkar.
      en: |
        # Thank you for coming

        Plumbers, contractors and consultants saw the portal at work, and asked good questions.

        # The opening

        Some things will be rough at first. We mend them as we go, and like to hear from you when something does not work.
  - slug: nytt-26-september
    published_at: 2023-09-26T10:00:00+02:00
    title: {nb: Nytt om portalen 26. september, nn: Nytt om portalen 26. september, en: "News of the portal, 26 September"}
    lead:
      nb: Alle logger nå inn i to trinn, med passord og en kode på SMS.
      nn: Alle loggar no inn i to steg, med passord og ein kode på SMS.
      en: Everybody now logs in in two steps, with a password and a code by SMS.
    body:
      nb: |
        # Slik gjør du

        Har du ikke registrert mobilnummeret ditt, gjør du det ved neste innlogging. Etter det kommer koden rett på telefonen.

        # Hvorfor?

        Et passord kan komme på avveie. Med to trinn vet vi at det virkelig er deg. Bruk din egen bruker, ikke en dere deler.
      nn: |
        # Slik gjer du

        Har du ikkje registrert mobilnummeret ditt, gjer du det ved neste innlogging. Etter det kjem koden rett på telefonen.

        # Kvifor?

        Eit passord kan kome på avvegar. Med to steg veit vi at det verkeleg er deg. Bruk din eigen brukar, ikkje ein de deler.
      en: |
        # What to do

        If you have not registered your mobile number, you do it at your next login. After that the code comes straight to your phone.

        # Why?

        A password can go astray. With two steps we know that it really is you. Use your own account, not one you share.
  - slug: takk-for-fagdagen
    published_at: 2023-10-18T10:00:00+02:00
    title: {nb: Takk for oppmøtet på fagdagen, nn: Takk for oppmøtet på fagdagen, en: Thank you for coming to the seminar}
    lead:
      nb: Nesten 60 brukere av portalen kom tirsdag 17. oktober.
      nn: Nesten 60 brukarar av portalen kom tysdag 17. oktober.
      en: Almost 60 users of the portal came on Tuesday 17 October.
    body:
      nb: Vi håper dere lærte noe nytt, og takker for tilbakemeldingene. Flere av dem er alt på vei inn i portalen.
      nn: Vi håper de lærte noko nytt, og takkar for tilbakemeldingane. Fleire av dei er alt på veg inn i portalen.
      en: We hope you learnt something new, and thank you for your comments. Several of them are already on their way into the portal.
  - slug: portalen-som-app
    days_ago: 12
    title: {nb: Legg portalen på hjemskjermen, nn: Legg portalen på heimskjermen, en: Add the portal to your home screen}
    lead:
      nb: Appen åpner jobbene dine også der du ikke har dekning.
      nn: Appen opnar jobbane dine òg der du ikkje har dekning.
      en: The app opens your jobs even where you have no signal.
    body:
      nb: Ta bildene i grøfta, så sendes de når du har nett igjen. [Slik installerer du appen](/hjelp/pa-telefonen).
      nn: Ta bileta i grøfta, så blir dei sende når du har nett igjen. [Slik installerer du appen](/hjelp/pa-telefonen).
      en: Take your photos in the trench, and they are sent when you are online again. [How to install the app](/hjelp/pa-telefonen).
seminars:
  - when: {month: 3, tuesday: 1, held: false}
    plan:
      title: {nb: "Fagdag: Entreprenørportalen i teori og praksis", nn: "Fagdag: Entreprenørportalen i teori og praksis", en: "Seminar: the contractor portal in theory and practice"}
      about:
        nb: Vi går gjennom portalen fra første søknad til sluttdokumentasjon, og svarer på spørsmål. Formiddagen er for rørleggere og entreprenører, ettermiddagen for konsulenter.
        nn: Vi går gjennom portalen frå første søknad til sluttdokumentasjon, og svarer på spørsmål. Føremiddagen er for røyrleggjarar og entreprenørar, ettermiddagen for konsulentar.
        en: We go through the portal from the first application to the final documentation, and answer questions. The morning is for plumbers and contractors, the afternoon for consultants.
      venue: &venue {name: Møterommet i vannbehandlingsanlegget, address: Eksempelveien 14, lat: 60.39292, lon: 5.3221}
      slots:
        - starts: "08:00"
          ends: "11:00"
          capacity: 100
          professions: [rorlegger, entreprenor]
          programme:
            - {at: "08:00", title: Velkommen, speaker: Geir Godkjenner}
            - {at: "08:20", title: Rørleggermeldingen steg for steg, speaker: Siri Saksbehandler}
            - {at: "09:15", title: Pause}
            - {at: "09:30", title: Bestille arbeid på ledningsnettet, speaker: Sondre Sone}
            - {at: "10:30", title: Spørsmål og svar}
        - starts: "12:30"
          ends: "15:30"
          capacity: 50
          professions: [konsulent]
          programme:
            - {at: "12:30", title: Velkommen, speaker: Geir Godkjenner}
            - {at: "12:50", title: Forhåndsuttalelser og hovedledninger, speaker: Siri Saksbehandler}
            - {at: "14:00", title: Pause}
            - {at: "14:15", title: Innmåling og sluttdokumentasjon, speaker: Siri Saksbehandler}
            - {at: "15:00", title: Spørsmål og svar}
  - when: {month: 10, tuesday: 3, held: true}
    plan:
      title: {nb: Fagdag for brukere av portalen, nn: Fagdag for brukarar av portalen, en: Seminar for users of the portal}
      about:
        nb: Tips fra dem som behandler sakene, og det som er nytt siden i vår.
        nn: Tips frå dei som behandlar sakene, og det som er nytt sidan i vår.
        en: Tips from those who handle the cases, and what is new since spring.
      venue: *venue
      slots:
        - starts: "09:00"
          ends: "12:00"
          capacity: 80
          programme:
            - {at: "09:00", title: Det nye i portalen, speaker: Siri Saksbehandler}
            - {at: "10:15", title: "Vanlige mangler, og hvordan dere unngår dem", speaker: Geir Godkjenner}
            - {at: "11:15", title: Spørsmål og svar}
    came: 57
    thanks:
      nb: Takk til alle som kom, og for nyttige tilbakemeldinger. Vi svarer på det dere spurte om, her på siden.
      nn: Takk til alle som kom, og for nyttige tilbakemeldingar. Vi svarer på det de spurde om, her på sida.
      en: Thank you all for coming, and for useful feedback. We answer what you asked here on the page.
