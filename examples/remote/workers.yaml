# Each pod runs one job at a time, and stores nothing. KEDA sets the number of replicas.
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
      shareProcessNamespace: true # as process 1, a worker could miss a time-out
      automountServiceAccountToken: false
      # Kubernetes may choose a busy pod when it scales down. So allow for the longest job, and for a minute in which
      # the worker repeats its ack.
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
          resources:
            requests: {cpu: 100m, memory: 128Mi}
          securityContext:
            allowPrivilegeEscalation: false
            capabilities: {drop: [ALL]}
