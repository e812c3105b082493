# The webhook's serving certificate, which you issue and renew. Fill it in, or sync it from your secret store.
apiVersion: v1
kind: Secret
metadata:
  name: freehold-webhook
  namespace: freehold
type: kubernetes.io/tls
stringData:
  # PEM certificate for freehold-webhook.freehold.svc, followed by any intermediate CAs.
  tls.crt: ""
  # Unencrypted PEM private key.
  tls.key: ""
