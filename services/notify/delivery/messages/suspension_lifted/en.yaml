email:
  subject: The firm may send in again
  body: |
    Hello,

    {utility} has lifted the stop on {firm} (organisation number {orgnr}). You may send in again.
  action: Open the portal
