ansattporten:
  title: Ansattporten
  not_configured: ANSATTPORTEN is empty, so firms are not offered Ansattporten.
  duplicate: "{utility}: ANSATTPORTEN has more than one client for this utility, and only the first is used. Remove the others."
  test_environment: "{utility}: In Digdir's test environment anyone can log in as any test user. Remove ANSATTPORTEN.issuer before real use."
  no_answer: "{utility}: {issuer} gives no usable answer ({error}). Check ANSATTPORTEN.issuer and the firewall."
  client_rejected: "{utility}: Ansattporten rejects the client ({error}). Check ANSATTPORTEN.client_id and client_secret. The client must use client_secret_basic."
  try_it: "{utility}: The redirect URI is the contractor portal's address followed by {path}. Only a real login tests it and the Altinn resource."
