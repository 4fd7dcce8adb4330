"""A stand-in for Maskinporten, Fiks IO and an archive that speaks Fiks Arkiv. See README.md."""
