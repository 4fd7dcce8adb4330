# Texts for the automatic deficiency letter sent when inspection rejects a submitted file. `{filename}` is replaced with
# the file's name.
replace_document:
  nb: Filen «{filename}» kan ikke brukes. {reason} Last opp en ny fil, eller forklar hvorfor den ikke trengs.
  nn: Fila «{filename}» kan ikkje brukast. {reason} Last opp ei ny fil, eller forklar kvifor ho ikkje trengst.
  en: The file "{filename}" cannot be used. {reason} Upload a new file, or explain why it is not needed.

reasons:
  checksum:
    nb: Innholdet kom ikke helt fram.
    nn: Innhaldet kom ikkje heilt fram.
    en: Its content did not arrive whole.
  size:
    nb: Størrelsen stemmer ikke med det som ble oppgitt.
    nn: Storleiken stemmer ikkje med det som vart oppgitt.
    en: Its size differs from what was stated.
  type_not_allowed:
    nb: Filtypen er ikke tillatt.
    nn: Filtypen er ikkje tillaten.
    en: Its type is not allowed.
  type_mismatch:
    nb: Innholdet er av en annen type enn filnavnet sier.
    nn: Innhaldet er av ein annan type enn filnamnet seier.
    en: Its content is of another type than its name says.
  unreadable:
    nb: Filen lar seg ikke åpne.
    nn: Fila lèt seg ikkje opne.
    en: It cannot be opened.
  encrypted:
    nb: Den, eller noe som er lagt ved i den, er beskyttet med passord.
    nn: Ho, eller noko som er lagt ved i ho, er verna med passord.
    en: It, or something attached inside it, is protected by a password.
  too_large_image:
    nb: Bildet har for mange bildepunkter.
    nn: Biletet har for mange biletpunkt.
    en: The image has too many pixels.
  too_complex:
    nb: Den er for krevende å kontrollere.
    nn: Ho er for krevjande å kontrollere.
    en: It takes too much work to check.
  nested:
    nb: Det ligger filer inni den som ikke kan kontrolleres.
    nn: Det ligg filer inni ho som ikkje kan kontrollerast.
    en: There are files inside it that cannot be checked.
  has_programs:
    nb: Det er makroer eller andre programmer i den.
    nn: Det er makroar eller andre program i ho.
    en: It holds macros or other programs.
  infected:
    nb: Det er virus i den.
    nn: Det er virus i ho.
    en: There is a virus in it.
  other:
    nb: Kontrollen godkjente den ikke.
    nn: Kontrollen godkjende ho ikkje.
    en: Inspection did not accept it.

# The first wording of an item that a caseworker makes from an answer. `{question}` is the field's label.
correct_answer:
  nb: Kontroller svaret på «{question}», og rett det.
  nn: Kontroller svaret på «{question}», og rett det.
  en: Check and correct your answer to "{question}".
replace_attachment:
  nb: Last opp en ny utgave av vedlegget «{question}».
  nn: Last opp ei ny utgåve av vedlegget «{question}».
  en: Upload a new version of the attachment "{question}".

# Replaces a placeholder in a standard text if the case has no value for it.
not_stated:
  nb: (ikke oppgitt)
  nn: (ikkje oppgitt)
  en: (not stated)
