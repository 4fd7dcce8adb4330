fallback:
  title: Fallback for the duty number
  no_proxy: PUBLIC_URL has no TLS proxy, which serves the fallback.
  no_tls: PUBLIC_URL does not begin with https://. Correct it.
  not_written: There is no fallback file for {utility}. Start the lifeline and save an on-call roster, or correct UTILITY.
  certificate: The TLS connection to {url} failed. Check that the DNS name in PUBLIC_URL points to this host, and read the proxy's log.
  unreachable: "{url} cannot be reached from this host. Start the proxy, and check PUBLIC_URL, DNS and the firewall."
  not_found: "{url} has no fallback file for {utility}. Start the lifeline, save an on-call roster and check UTILITY. With several gateways, route /fallback/ to the lifelines' FALLBACK_PORT."
  not_served: "{url} does not serve the fallback file (HTTP {status}). Let the proxy serve /fallback/ from the volume lifeline, as the Caddyfile does."
  not_xml: The proxy serves the fallback file as {type}. Set it to text/xml.
  no_twilio: Twilio is not used.
