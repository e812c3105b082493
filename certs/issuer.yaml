# The webhook's serving certificate, signed by your own issuer. Set its kind and name in issuerRef.
apiVersion: cert-manager.io/v1
kind: Certificate
metadata:
  name: freehold-webhook
  namespace: freehold
spec:
  secretName: freehold-webhook
  duration: 2160h
  renewBefore: 720h
  dnsNames:
    - freehold-webhook.freehold.svc
  usages: [digital signature, server auth]
  privateKey: {algorithm: ECDSA, size: 256, rotationPolicy: Always}
  issuerRef: {group: cert-manager.io, kind: ClusterIssuer, name: company}
