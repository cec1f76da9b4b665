# A mail server, and the place from which the check reaches the cluster's network.
apiVersion: v1
kind: Service
metadata: {name: mail}
spec:
  selector: {app: tools}
  ports: [{port: 587}]
---
apiVersion: v1
kind: Pod
# The drains spare pods of the component `test`.
metadata: {name: tools, labels: {app: tools, app.kubernetes.io/component: test, caramelo/upstream: "true"}}
spec:
  nodeName: "NODE"
  terminationGracePeriodSeconds: 0
  securityContext: {runAsNonRoot: true, runAsUser: 999, runAsGroup: 999, fsGroup: 999, seccompProfile: {type: RuntimeDefault},
                    sysctls: [{name: net.ipv4.ip_unprivileged_port_start, value: "587"}]}
  containers:
    - name: python
      image: python:3-slim
      command: [python3, -u, /files/mail-server, /files/ca.crt, /files/tls.key]
      env: [{name: PYTHONPATH, value: /files/pika.zip}]
      resources: {requests: {cpu: "CPU"}}
      readinessProbe: {tcpSocket: {port: 587}, periodSeconds: 5}
      securityContext: &restricted {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}
      volumeMounts: &mounts [{name: files, mountPath: /files}, {name: work, mountPath: /tmp}]
    - name: caramelo
      image: "IMAGE"
      command: [sleep, infinity]
      env: [{name: TLS_CA_FILE, value: /files/ca.crt}]
      securityContext: *restricted
      volumeMounts: *mounts
  volumes:
    - {name: work, emptyDir: {}}
    - {name: files, secret: {secretName: tools}}
