"""Reference data: professions, qualifications, common passwords and shared mailbox names."""
