sms: "{utility}: Vakten har tatt meldingen din, {reference}. Ring {phone} hvis det blir verre."
