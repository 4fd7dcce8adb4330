fallback:
  title: Reserveløysing for vaktnummeret
  no_proxy: PUBLIC_URL har ingen TLS-proxy, som leverer reserveløysinga.
  no_tls: PUBLIC_URL byrjar ikkje med https://. Rett henne.
  not_written: Det finst inga reservefil for {utility}. Start lifeline og lagre ei vaktliste, eller rett UTILITY.
  certificate: TLS-sambandet til {url} feila. Sjekk at DNS-namnet i PUBLIC_URL peikar på denne verten, og les loggen til proxyen.
  unreachable: "{url} kan ikkje nåast frå denne verten. Start proxyen, og sjekk PUBLIC_URL, DNS og brannmuren."
  not_found: "{url} har inga reservefil for {utility}. Start lifeline, lagre ei vaktliste og kontroller UTILITY. Med fleire gatewayar må /fallback/ rutast til FALLBACK_PORT hos lifeline."
  not_served: "{url} leverer ikkje reservefila (HTTP {status}). La proxyen levere /fallback/ frå volumet lifeline, slik Caddyfile gjer."
  not_xml: Proxyen leverer reservefila som {type}. Set typen til text/xml.
  no_twilio: Twilio er ikkje i bruk.
