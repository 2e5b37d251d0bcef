# The last resort, when two voters have lost their volumes. Read docs/recovery.md first.
# recover needs a stopped node, so this pod holds the volume of the voter that is left. Set the three marked lines.
#
#   kubectl scale statefulset/pogod-voter --replicas 0
#   kubectl wait --for delete pod --selector app=pogod,role=voter --timeout 2m
#   kubectl apply -f recover.yaml && kubectl wait --for condition=Ready pod/pogod-recover --timeout 5m
#   kubectl exec pogod-recover -- pogod cluster recover --dry-run
#   kubectl exec pogod-recover -- pogod cluster recover --yes
#   kubectl delete -f recover.yaml
#   kubectl scale statefulset/pogod-voter --replicas 3
#
# The other two must start with empty volumes. They join by themselves, as do the worker nodes.
apiVersion: v1
kind: Pod
metadata:
  name: pogod-recover
spec:
  hostname: pogod-voter-0 # set: the voter that is left
  restartPolicy: Never
  enableServiceLinks: false
  automountServiceAccountToken: false
  securityContext:
    runAsNonRoot: true
    seccompProfile: {type: RuntimeDefault}
  containers:
    - name: pogod
      image: registry.example/hello:1 # set: its image
      args: [sleep, infinity]
      workingDir: /var/lib/pogod # away from the application's pogod.toml, which recover does not need
      securityContext:
        allowPrivilegeEscalation: false
        capabilities: {drop: [ALL]}
      volumeMounts:
        - {name: data, mountPath: /var/lib/pogod}
  volumes:
    - name: data
      persistentVolumeClaim:
        claimName: data-pogod-voter-0 # set: its claim
