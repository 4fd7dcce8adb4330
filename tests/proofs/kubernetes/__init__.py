"""The Helm chart on two kubelets, in namespaces that have no route to the outside."""
