sms: "{utility}: Vakta har teke meldinga di, {reference}. Ring {phone} om det blir verre."
