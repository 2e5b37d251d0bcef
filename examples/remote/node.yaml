# One node. Running jobs outlast its restart, but pushes fail until it is back. ../kubernetes shows a cluster of three.
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: pogod
spec:
  replicas: 1 # a second one would have queues of its own
  serviceName: pogod
  selector:
    matchLabels: {app: pogod}
  template:
    metadata:
      labels: {app: pogod}
    spec:
      enableServiceLinks: false # they would add POGOD_* variables, where pogod looks for settings
      automountServiceAccountToken: false
      securityContext:
        runAsNonRoot: true
        seccompProfile: {type: RuntimeDefault}
        fsGroup: 1000
        fsGroupChangePolicy: OnRootMismatch
      containers:
        - name: pogod
          image: pogod-node
          args: [serve, --insecure]
          env:
            - name: TOKEN_HASH
              valueFrom:
                secretKeyRef: {name: pogod, key: TOKEN_HASH}
          ports:
            - {name: api, containerPort: 8082}
          readinessProbe:
            httpGet: {path: /readyz, port: api}
            periodSeconds: 2
          resources:
            requests: {cpu: 250m, memory: 256Mi}
            limits: {memory: 256Mi}
          securityContext:
            allowPrivilegeEscalation: false
            capabilities: {drop: [ALL]}
          volumeMounts:
            - {name: data, mountPath: /var/lib/pogod}
            - {name: config, mountPath: /etc/pogod}
      volumes:
        - name: config
          configMap: {name: pogod}
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests: {storage: 10Gi}
---
apiVersion: v1
kind: Service
metadata:
  name: pogod
spec:
  selector: {app: pogod}
  ports:
    - {name: api, port: 8082}
