# In each pod, the image's "pogod work" runs from 1 to 4 workers, and stores nothing. KEDA sets the number of pods.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: worker
spec:
  selector:
    matchLabels: {app: worker}
  template:
    metadata:
      labels: {app: worker}
    spec:
      enableServiceLinks: false
      automountServiceAccountToken: false
      # Kubernetes may choose a busy pod when it scales down. So stay 10 seconds or more above the image's
      # --stop-timeout, within which the running jobs may finish.
      terminationGracePeriodSeconds: 150
      securityContext:
        runAsNonRoot: true
        seccompProfile: {type: RuntimeDefault}
      containers:
        - name: worker
          image: worker
          env:
            - {name: POGOD_URL, value: "http://pogod:8082"}
            - name: POGOD_TOKEN
              valueFrom:
                secretKeyRef: {name: pogod, key: TOKEN}
          # It fails if the supervisor is stuck, or its workers keep crashing. An outage of the node does not fail it.
          livenessProbe:
            exec: {command: [pogod, work, --check]}
            periodSeconds: 30
            timeoutSeconds: 10
          resources:
            requests: {cpu: 100m, memory: 256Mi}
          securityContext:
            allowPrivilegeEscalation: false
            capabilities: {drop: [ALL]}
