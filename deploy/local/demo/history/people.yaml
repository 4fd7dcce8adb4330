# Firms and people that the full demo adds to ../world.yaml; all are made up and have its password.
# The organisation numbers are those of the sandbox's Enhetsregisteret (deploy/sandbox/firms.yaml).

# They handled the oldest case, and have since been deactivated as inactive.
founders:
  firms:
    - {orgnr: "311109685", name: Stikkledning AS, municipality: Fjordby, phone: "+4755500005", post: post@stikkledning.example, professions: [rorlegger], at: [fjordby]}
  people:
    - {email: oddvar@stikkledning.example, name: Oddvar Myklebust, firm: "311109685", roles: [applicant]}
  staff:
    - {email: tidligere@vann.example, name: Torunn Hauge, roles: [caseworker]}
firms:
  - {orgnr: "311183133", name: Muffe og Kran AS, municipality: Fjordby, phone: "+4755500006", post: post@muffeogkran.example, professions: [rorlegger], at: [fjordby]}
  - {orgnr: "312135175", name: Kumlokket Entreprenør AS, municipality: Sundet, phone: "+4755500007", post: post@kumlokket.example, professions: [entreprenor], at: [fjordby]}
  - {orgnr: "314014081", name: Fall og Flom VA-rådgiving AS, municipality: Fjordby, phone: "+4755500008", post: post@fallogflom.example, professions: [konsulent], at: [fjordby]}
  - {orgnr: "316611443", name: Trykksone AS, municipality: Fjordby, phone: "+4755500009", post: post@trykksone.example, professions: [rorlegger], at: [fjordby]}
people:
  - {email: ingvild@stikkledning.example, name: Ingvild Sæther, mobile: "+4790000031", firm: "311109685", roles: [firm_admin]}
  - {email: jonas@muffeogkran.example, name: Jonas Eikeland, mobile: "+4790000032", firm: "311183133", roles: [firm_admin]}
  - {email: marit@kumlokket.example, name: Marit Tveit, mobile: "+4790000033", firm: "312135175", roles: [firm_admin]}
  - {email: amir@fallogflom.example, name: Amir Haddad, mobile: "+4790000034", firm: "314014081", roles: [firm_admin]}
  - {email: tomasz@trykksone.example, name: Tomasz Nowak, mobile: "+4790000035", firm: "316611443", roles: [firm_admin]}
staff:
  - {email: godkjenner2@vann.example, name: Gunn Lothe, mobile: "+4790000041", roles: [caseworker, approver]}
  - {email: saksbehandler2@vann.example, name: Sindre Vik, mobile: "+4790000042", roles: [caseworker]}

# Firms that wait for the registrar; `ago` is in working days.
waiting:
  - {ago: 3, orgnr: "313206149", name: Djupgrøft Maskin AS, municipality: Voss, phone: "+4755500041", post: post@djupgroft.example, professions: [entreprenor],
     admin: {email: eirik@djupgroft.example, name: Eirik Kvåle, mobile: "+4790000036"}}
  - {ago: 1, orgnr: "318414866", name: Sandfang Service DA, municipality: Osøyro, phone: "+4755500042", post: post@sandfang.example, professions: [rorlegger],
     admin: {email: hege@sandfang.example, name: Hege Lunde, mobile: "+4790000037"}}
