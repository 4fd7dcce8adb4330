# Word lists for searching the manual, in all three languages.

# Stop words: common in questions, and ignored by the search.
aside: >
  hvordan hva hvor når hvem hvilken hvilket hvilke hvorfor jeg du vi dere man meg deg oss min mitt mine vår vårt våre
  er var blir være har hadde kan kunne skal må får få gjør gjøre vil trenger det den de en et ei i på til for fra med
  om av og å eller at som ikke hvis ved noe noen går ta se lage mye igjen ut hos
  korleis kva kvar kvifor kven eg me ein eit vere gjer gjere frå ikkje noko sjå mykje att
  how what where when who which why do does did we you my our your is are can could must should the a an in on to
  with of and or it not get

# Norwegian and English inflectional endings, for stemming.
endings: >
  ingene ingane ingen ingar inger inga ing ning elsen elser else ene ane ende ande en et er ar ed es e a s
