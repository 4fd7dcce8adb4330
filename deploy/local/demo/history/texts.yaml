# What people write in the cases. Where there is a list, each case gets one of its entries.
deficiencies:
  - {reason: incomplete, text: Det går ikke fram hvordan anlegget sikres mot tilbakestrømning. Oppgi type ventil og plassering., answer: Vi monterer kontrollerbar tilbakeslagsventil (EA) rett etter innvendig stoppekran.}
  - {reason: missing, text: Vi mangler opplysning om stikkledningen er felles med naboeiendommen., answer: Ledningen er ikke felles. Naboen fikk egen stikkledning i 2009.}
  - {reason: contradicts, text: Dimensjonen dere oppgir stemmer ikke med ledningskartet vårt. Kontroller den på stedet., answer: "Vi har målt på stedet. Ledningen er 32 mm PE, ikke 25 mm som kartet viser."}
  - {reason: incomplete, text: "Oppgi hvordan ledningen frostsikres der overdekningen er under 1,2 m.", answer: Vi bruker preisolert rør med varmekabel på de siste seks meterne.}
dialogues:
  - {question: "Kan vi begynne en uke tidligere enn planlagt? Kunden har håndverkere inne da.", answer: Det går fint så snart dere har fått svar på saken. Husk å bestille stenging i god tid.}
  - {question: "Vet dere hvor den utvendige stoppekranen står? Vi finner den ikke.", answer: "Ifølge stikkledningskortet står den 1,5 m innenfor porten, på venstre side."}
  - {question: "Hvilket vanntrykk kan vi regne med på adressen?", answer: "Statisk trykk er omtrent 6,5 bar. Dere bør montere reduksjonsventil."}
questions_to_firm:
  - Ligger stoppekranen i veien eller inne på eiendommen?
  - Deler eiendommen stikkledning med naboen?
notes:
  - Har spurt sonen om kapasiteten på ledningen i veien. Venter på svar.
  - Ledningskartet er usikkert her. Sjekk det gamle stikkledningskortet før vi svarer.
  - Snakket med foretaket på telefon. @Geir Godkjenner, de er ikke avhengige av svar denne uken.
withdrawals:
  - Kunden har utsatt arbeidet til neste år.
  - Sendt på feil eiendom. Vi sender en ny sak.
more_time: Landmåleren kan ikke komme før om to uker.
unanswered: Vi har ikke fått svar på mangelbrevet eller påminnelsene. Send en ny sak hvis arbeidet fortsatt er aktuelt.
approved:
  text: Søknaden er i samsvar med VA-normen og abonnementsvilkårene, og godkjennes slik den er sendt inn.
approved_with_conditions:
  text: Løsningen er i samsvar med VA-normen når vilkårene er oppfylt.
  conditions: [Anlegget skal sikres mot tilbakestrømning etter NS-EN 1717., Sonen skal varsles tre arbeidsdager før arbeidet begynner.]
refused:
  text: Ledningen på stedet har ikke kapasitet til uttaket uten at trykket hos andre abonnenter blir for lavt. Søknaden avslås etter abonnementsvilkårene.
dismissed:
  text: Uttaket gjelder et privat vannverk. Vi har ikke myndighet i saken, og søknaden avvises.
statement:
  text: Eiendommen kan knyttes til offentlig vann og spillvann i veien. Kapasiteten er tilstrekkelig for tiltaket.
  conditions: [Overvann skal håndteres på egen grunn., Byggverk skal stå minst fire meter fra offentlig ledning.]
declined: Vurder om vi bør stille vilkår om tilbakestrømningssikring.
appeal: Vi klager på avslaget. Uttaket kan begrenses til 1 l/s og legges utenom morgen og ettermiddag, slik at trykket ikke påvirkes.
met: Utført som beskrevet i vedtaket.
returned: Dokumentasjonen viser ikke hele arbeidet. Send en ny som også viser tilkoblingen.
orders:
  inspection: Grøften står åpen. Ledningene er lagt, men ikke omfylt.
  tapping: Anboring for 32 mm PE. Hovedledningen er gravd fram og grøften er sikret.
  flushing: Ny ledning skal spyles før den tas i bruk.
  meter: Måleren er montert og klar til plombering.

opinion:
  question: Har dere planlagt arbeid eller kjente problemer på ledningsnettet her som vi bør ta hensyn til?
  answer: Ingen planlagte arbeider. Hovedledningen er fra 1968, så vi vil være til stede hvis det skal graves nær den.
