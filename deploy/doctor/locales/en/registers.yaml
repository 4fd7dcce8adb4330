firm_register:
  title: Enhetsregisteret
  no_answer: "{url} gives no usable answer ({reason}). Correct REGISTRY_URL, or check the firewall. The portal follows no redirect."
  look_up_failed: "{url} answers, but the portal's look-up failed or was too slow. Check REGISTRY_URL and the network."
addresses:
  title: Address look-up (Kartverket)
  no_answer: "{url} gives no usable answer ({reason}). Correct ADDRESSES_URL, or check the firewall. The portal follows no redirect."
  look_up_failed: "{url} answers, but the portal's look-up failed or was too slow. Check ADDRESSES_URL and the network."
  old_host: ws.geonorge.no is the older host. Set ADDRESSES_URL to https://api.kartverket.no/adresser/v1.
