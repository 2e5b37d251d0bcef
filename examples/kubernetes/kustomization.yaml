# Runs examples/hello on three voters and two worker nodes, in Kubernetes 1.30 or later.
#
# Build an image with the application in /app, as docs/container.md shows, and name it below. Then:
#
#   openssl rand -hex 32 | tr -d '\n' | kubectl create secret generic pogod-voter --from-file=secret=/dev/stdin
#   kubectl apply -k .
#   kubectl rollout status statefulset/pogod-voter
#   kubectl exec pogod-voter-0 -- pogod cluster credential workers-1 | tr -d '\n' |
#     kubectl create secret generic pogod-worker --from-file=credential=/dev/stdin
#   kubectl exec pogod-voter-0 -- pogod cluster members
#   kubectl port-forward service/pogod-web 8080:80
#
# The worker nodes show CreateContainerConfigError until their Secret exists.
#
# Checked: a Kubernetes API server accepts these files, under the "restricted" Pod Security level. No pod was run.
# Only imitated, with this pogod.toml and these probes, by processes in network namespaces with /etc/hosts for DNS:
# the first start, new addresses for all, one and two lost volumes, fsGroup's modes, scaling, and revoking.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources: [services.yaml, voters.yaml, workers.yaml]
images:
  - {name: app, newName: registry.example/hello, newTag: "1"}
# The generated name has a hash of the file, so applying a changed file restarts the pods in turn.
configMapGenerator:
  - name: pogod
    files: [pogod.toml]
