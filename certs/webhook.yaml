# Signs only the root CA.
apiVersion: cert-manager.io/v1
kind: Issuer
metadata:
  name: freehold-selfsigned
  namespace: freehold
spec:
  selfSigned: {}
---
# The root CA that the API server trusts. Its key is kept on renewal, so serving certificates stay trusted.
apiVersion: cert-manager.io/v1
kind: Certificate
metadata:
  name: freehold-root
  namespace: freehold
spec:
  isCA: true
  commonName: freehold-root
  secretName: freehold-root
  duration: 87600h
  privateKey: {algorithm: ECDSA, size: 256, rotationPolicy: Never}
  issuerRef: {group: cert-manager.io, kind: Issuer, name: freehold-selfsigned}
---
apiVersion: cert-manager.io/v1
kind: Issuer
metadata:
  name: freehold-ca
  namespace: freehold
spec:
  ca: {secretName: freehold-root}
---
# The webhook's serving certificate.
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
  issuerRef: {group: cert-manager.io, kind: Issuer, name: freehold-ca}
