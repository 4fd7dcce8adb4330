"""Pure rules that several features share, and the parsing of inbound mail.

Imports no other feature, only the contract.
"""
