# Values for Traefik's own chart, installed in the namespace `traefik`; see docs/kubernetes.md.
deployment:
  replicas: 2
# A lost or drained node must leave one replica.
topologySpreadConstraints:
  - topologyKey: kubernetes.io/hostname
    maxSkew: 1
    whenUnsatisfiable: DoNotSchedule
    nodeTaintsPolicy: Honor
    matchLabelKeys: [pod-template-hash]
    labelSelector:
      matchLabels: { app.kubernetes.io/name: traefik }
podDisruptionBudget: { enabled: true, maxUnavailable: 1 }
service:
  spec:
    # Retains the client's address, by which the portal limits rates.
    externalTrafficPolicy: Local
providers:
  kubernetesIngress:
    # Answer 503, not 404, while no gateway is ready. Phones then show their stored pages.
    allowEmptyServices: true
ports:
  web:
    http:
      redirections:
        entryPoint: { to: websecure, scheme: https }
  websecure:
    transport:
      respondingTimeouts:
        # The time to receive a whole request. The default of 60 s cuts uploads from a weak signal.
        readTimeout: 330s
additionalArguments:
  - --serverstransport.forwardingtimeouts.dialtimeout=2s
extraObjects:
  # Tries another pod when a connection fails.
  - apiVersion: traefik.io/v1alpha1
    kind: Middleware
    metadata: { name: retry, namespace: traefik }
    spec:
      retry: { attempts: 3 }
