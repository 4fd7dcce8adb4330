"""Read models of the people, firms, utilities, cases and freeze windows of other services.

May import only settings, domain and the contract.
"""
