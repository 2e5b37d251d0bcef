# The backlog counts ready and running jobs, so the last pod stays until the last job has ended.
apiVersion: keda.sh/v1alpha1
kind: ScaledObject
metadata:
  name: worker
spec:
  scaleTargetRef: {name: worker}
  minReplicaCount: 0 # with an outbox, take 1: the workers sweep it
  maxReplicaCount: 20
  pollingInterval: 5 # how many seconds it may take KEDA to notice the first job
  cooldownPeriod: 300
  # Add a trigger for each queue that the workers take. The one that asks for the most pods decides.
  triggers:
    - type: metrics-api
      metadata:
        # This list has zeros for a queue that does not exist yet, whereas /api/v1/queues/default would answer 404.
        url: http://pogod.jobs.svc:8082/api/v1/queues?queue=default
        valueLocation: queues.0.backlog
        targetValue: "5" # jobs for each pod; for long jobs, take its --max-processes
        authMode: bearer
      authenticationRef: {name: pogod}
---
apiVersion: keda.sh/v1alpha1
kind: TriggerAuthentication
metadata:
  name: pogod
spec:
  secretTargetRef:
    - {parameter: token, name: pogod, key: TOKEN}
