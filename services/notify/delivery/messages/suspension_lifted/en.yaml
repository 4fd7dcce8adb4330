email:
  subject: Your firm can submit cases again
  body: |
    Hello,

    {utility} has lifted the suspension of {firm} (organisation number {orgnr}). You can submit cases again.
  action: Open the portal
