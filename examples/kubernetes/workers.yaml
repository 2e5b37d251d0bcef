# Worker nodes join at their start, and leave at their stop. voters.yaml explains the settings that both have.
# For pods that only run jobs, and are scaled by the backlog, see ../remote.
#
#   kubectl scale deployment/pogod-worker --replicas 6
#
# To change the credential, put one with a new name into the Secret, and restart this Deployment.
# Then add the old name to revoked in pogod.toml, and apply again.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: pogod-worker
spec:
  replicas: 2
  selector:
    matchLabels: {app: pogod, role: worker}
  template:
    metadata:
      labels: {app: pogod, role: worker}
    spec:
      enableServiceLinks: false
      automountServiceAccountToken: false
      terminationGracePeriodSeconds: 75
      securityContext:
        runAsNonRoot: true
        seccompProfile: {type: RuntimeDefault}
      containers:
        - name: pogod
          image: app
          env:
            - {name: POGOD_SHUTDOWN_TIMEOUT, value: 30s}
            - name: POGOD_CLUSTER_CREDENTIAL
              valueFrom:
                secretKeyRef: {name: pogod-worker, key: credential}
          ports:
            - {name: web, containerPort: 8080}
            - {name: cluster, containerPort: 8083}
          readinessProbe:
            exec:
              command: [pogod-health]
            periodSeconds: 5
            timeoutSeconds: 5
          startupProbe:
            exec: &alive
              command: [curl, -fsS, --unix-socket, /var/lib/pogod/data/pogod-admin.sock, "http://localhost/healthz"]
            periodSeconds: 2
            timeoutSeconds: 5
            failureThreshold: 150
          livenessProbe:
            exec: *alive
            timeoutSeconds: 5
            failureThreshold: 6
          lifecycle:
            preStop:
              sleep: {seconds: 5}
          resources:
            requests: {cpu: 250m, memory: 512Mi}
          securityContext:
            allowPrivilegeEscalation: false
            capabilities: {drop: [ALL]}
            readOnlyRootFilesystem: true
          volumeMounts:
            - {name: data, mountPath: /var/lib/pogod}
            - {name: tmp, mountPath: /tmp}
            - {name: config, mountPath: /app/pogod.toml, subPath: pogod.toml}
      volumes:
        - name: config
          configMap: {name: pogod}
        - name: tmp
          emptyDir: {}
        - name: data
          emptyDir: {} # holds a copy of all data, which each new pod fetches
