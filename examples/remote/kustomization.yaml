# A node without PHP, and from 0 to 20 pods of remote workers on the official PHP image. It needs KEDA.
#
# Build and push the two images of the Dockerfile, and name them below. Then:
#
#   ./make-token.sh      once
#   kubectl create namespace jobs
#   kubectl apply -k .
#   kubectl -n jobs rollout status statefulset/pogod
#   kubectl -n jobs exec pogod-0 -- pogod queue push default Ada
#   kubectl -n jobs get pods --watch
#
# Checked: a Kubernetes API server with KEDA's resource definitions accepts these files, under the "restricted" Pod
# Security level. The node, the workers and KEDA's request were run as plain processes. No pod and no KEDA was run.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
namespace: jobs # also in the url of scaling.yaml
resources: [node.yaml, workers.yaml, scaling.yaml]
images:
  - {name: pogod-node, newName: registry.example/pogod-node, newTag: "1"}
  - {name: worker, newName: registry.example/hello-worker, newTag: "1"}
configMapGenerator:
  - name: pogod
    files: [pogod.toml]
secretGenerator:
  - name: pogod
    envs: [.env]
    options: {disableNameSuffixHash: true} # Kustomize would not follow the name into KEDA's resources
