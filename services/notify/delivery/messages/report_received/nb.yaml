sms: "{utility}: Vi har fått meldingen din, {reference}. Ring {phone} hvis det blir verre. Se status: {link}"
