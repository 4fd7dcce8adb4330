fallback:
  title: Reserveløsning for vaktnummeret
  no_proxy: PUBLIC_URL har ingen TLS-proxy, som leverer reserveløsningen.
  no_tls: PUBLIC_URL begynner ikke med https://. Rett den.
  not_written: Det finnes ingen reservefil for {utility}. Start lifeline og lagre en vaktliste, eller rett UTILITY.
  certificate: TLS-forbindelsen til {url} feilet. Sjekk at DNS-navnet i PUBLIC_URL peker på denne verten, og les loggen til proxyen.
  unreachable: "{url} kan ikke nås fra denne verten. Start proxyen, og sjekk PUBLIC_URL, DNS og brannmuren."
  not_found: "{url} har ingen reservefil for {utility}. Start lifeline, lagre en vaktliste og kontroller UTILITY. Med flere gatewayer må /fallback/ rutes til FALLBACK_PORT hos lifeline."
  not_served: "{url} leverer ikke reservefilen (HTTP {status}). La proxyen levere /fallback/ fra volumet lifeline, slik Caddyfile gjør."
  not_xml: Proxyen leverer reservefilen som {type}. Sett typen til text/xml.
  no_twilio: Twilio er ikke i bruk.
