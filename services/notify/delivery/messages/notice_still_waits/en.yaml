sms: "{title}. The notice by {by} is not published. Read and publish it now. {link}"
