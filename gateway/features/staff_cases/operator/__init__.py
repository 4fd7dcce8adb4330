"""Operator portal pages for cases whose applicant is a person."""
