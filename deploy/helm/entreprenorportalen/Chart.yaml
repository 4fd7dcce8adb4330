apiVersion: v2
name: entreprenorportalen
description: A self-hosted contractor portal for Norwegian water and wastewater utilities
type: application
version: 0.6.0
appVersion: 0.6.0
# Sidecar containers and the `sleep` lifecycle action are on by default from 1.30.
kubeVersion: ">=1.30.0-0"
keywords: [contractor-portal, water-utility, norway]
annotations:
  artifacthub.io/license: EUPL-1.2
