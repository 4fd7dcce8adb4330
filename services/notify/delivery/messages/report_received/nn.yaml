sms: "{utility}: Vi har fått meldinga di, {reference}. Ring {phone} om det blir verre. Sjå status: {link}"
