# Where nodes find the voters. It must select no worker node.
apiVersion: v1
kind: Service
metadata:
  name: pogod-voters
spec:
  clusterIP: None
  publishNotReadyAddresses: true # a voter is ready only after it has found the others
  selector: {app: pogod, role: voter}
  ports:
    - {name: cluster, port: 8083}
---
# Pages and WebSockets, from all ready nodes. Point your Ingress here.
# No node is ready while two voters are down, so this Service then serves no page.
apiVersion: v1
kind: Service
metadata:
  name: pogod-web
spec:
  selector: {app: pogod}
  ports:
    - {name: web, port: 80, targetPort: web}
