# The three voters. A pod's name is its node's name, so one that lost its volume replaces the voter that it was.
# If two lost theirs, see recover.yaml.
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: pogod-voter
spec:
  replicas: 3 # as bootstrap_expect; for more work, scale the worker nodes
  serviceName: pogod-voters
  podManagementPolicy: Parallel # the default waits for the first pod to be ready, which it cannot be alone
  selector:
    matchLabels: {app: pogod, role: voter}
  template:
    metadata:
      labels: {app: pogod, role: voter}
    spec:
      enableServiceLinks: false # they would add POGOD_* variables, where pogod looks for settings
      automountServiceAccountToken: false
      # preStop, shutdown_timeout, and 40 seconds in which the node gives back what has not finished.
      terminationGracePeriodSeconds: 75
      securityContext:
        runAsNonRoot: true
        seccompProfile: {type: RuntimeDefault}
        fsGroup: 1000
        fsGroupChangePolicy: OnRootMismatch # the default opens all files to the group, and the node must close them
      # One voter for each machine, as far as there are machines.
      topologySpreadConstraints:
        - topologyKey: kubernetes.io/hostname
          maxSkew: 1
          whenUnsatisfiable: DoNotSchedule
          nodeTaintsPolicy: Honor
          labelSelector:
            matchLabels: {app: pogod, role: voter}
      containers:
        - name: pogod
          image: app
          env:
            - {name: POGOD_SHUTDOWN_TIMEOUT, value: 30s}
            - name: POGOD_CLUSTER_SECRET
              valueFrom:
                secretKeyRef: {name: pogod-voter, key: secret}
          ports:
            - {name: web, containerPort: 8080}
            - {name: cluster, containerPort: 8083}
          # The probes use the admin socket, because the admin port listens only on loopback.
          readinessProbe:
            exec:
              command: [pogod-health]
            periodSeconds: 5
            timeoutSeconds: 5
          # These two ask /healthz, so a node that waits for the others is not killed.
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
              sleep: {seconds: 5} # until the Service sends no more requests
          resources:
            requests: {cpu: 250m, memory: 512Mi}
          securityContext:
            allowPrivilegeEscalation: false
            capabilities: {drop: [ALL]}
            readOnlyRootFilesystem: true # add a volume for each folder that the application writes to
          volumeMounts:
            - {name: data, mountPath: /var/lib/pogod}
            - {name: tmp, mountPath: /tmp}
            - {name: config, mountPath: /app/pogod.toml, subPath: pogod.toml}
      volumes:
        - name: config
          configMap: {name: pogod}
        - name: tmp
          emptyDir: {}
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests: {storage: 10Gi}
---
# Draining machines takes one voter at a time.
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: pogod-voter
spec:
  maxUnavailable: 1
  selector:
    matchLabels: {app: pogod, role: voter}
