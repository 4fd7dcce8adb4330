"""Checks of the Helm chart, with real Helm and a real API server but no kubelet."""
