# Three pods store the journal, and a Deployment of the same image runs the entities and scales freely.
# Set the image, apply certificates.yaml, and create the admin token first:
#   kubectl create secret generic app-tokens --from-file=admin=admin.tokens
apiVersion: v1
kind: ConfigMap
metadata:
  name: app
data:
  # A restarted pod has a new address under its old name, so DNS is cached only briefly.
  java.security: |
    networkaddress.cache.ttl=2
    networkaddress.cache.negative.ttl=1
  kubernetes.conf: |
    include required(classpath("troupe-production.conf"))
    # The application's own settings, if it has such a file.
    include classpath("application.conf")
    troupe.cluster.tls.directory = /etc/app-tls
    troupe.node-name = ${NODE_NAME}
    troupe.voters = [journal-0.journal, journal-1.journal, journal-2.journal]
    troupe.data-directory = /var/lib/app
    troupe.cluster-journal.backup.folder = ${?BACKUP_FOLDER}
    troupe.management.admin-token-file = /etc/app-tokens/admin
    # A pod's DNS name resolves only some time after its start, so do not bind by name.
    pekko.remote.artery.bind.hostname = "0.0.0.0"
    pekko.management.http { hostname = ${NODE_NAME}, bind-hostname = "0.0.0.0", port = 7626 }
    pekko.cluster {
      roles = [${NODE_ROLE}]
      sharding.role = entities
    }
---
# Gives each voter its DNS name. No pod is ready until the voters have found each other.
apiVersion: v1
kind: Service
metadata:
  name: journal
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {app: app, component: voter}
  ports:
    - {name: artery, port: 7355}
    - {name: management, port: 7626}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: journal
spec:
  serviceName: journal
  replicas: 3
  # The default would wait for the first pod to be ready, which needs the others.
  podManagementPolicy: Parallel
  # A rolling update can stop a voter while another is down or catching up. Delete one pod at a time instead.
  updateStrategy: {type: OnDelete}
  selector:
    matchLabels: {app: app, component: voter}
  template:
    metadata:
      labels: {app: app, component: voter}
    spec:
      # Longer than a coordinated shutdown, which hands over shards and leadership.
      terminationGracePeriodSeconds: 90
      automountServiceAccountToken: false
      securityContext:
        runAsNonRoot: true
        runAsUser: 1000
        fsGroup: 1000
        seccompProfile: {type: RuntimeDefault}
      # One voter per machine, so that a machine's failure costs one vote.
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: kubernetes.io/hostname
              labelSelector:
                matchLabels: {app: app, component: voter}
      containers:
        - name: app
          image: registry.example/app:1.0
          securityContext:
            allowPrivilegeEscalation: false
            capabilities: {drop: [ALL]}
          env:
            - name: POD_NAME
              valueFrom:
                fieldRef: {fieldPath: metadata.name}
            - {name: NODE_NAME, value: $(POD_NAME).journal}
            - {name: NODE_ROLE, value: journal}
            - {name: BACKUP_FOLDER, value: /backups/journal}
            # conf/jvm.options explains the -XX options.
            - name: JAVA_TOOL_OPTIONS
              value: >-
                -Dconfig.file=/etc/app/kubernetes.conf -Djava.security.properties=/etc/app/java.security
                -XX:+UseG1GC -XX:MaxRAMPercentage=50 -XX:+ExitOnOutOfMemoryError
                -XX:MaxGCPauseMillis=50 -XX:G1PeriodicGCInterval=60000 -XX:MetaspaceSize=256m -XX:+PerfDisableSharedMem
                -XX:MaxInlineLevel=4 -XX:FreqInlineSize=60 -XX:InlineSmallCode=500
          ports:
            - {name: artery, containerPort: 7355}
            - {name: management, containerPort: 7626}
          # No CPU limit: throttling looks like a failure to the other nodes.
          resources:
            requests: {cpu: "1", memory: 2Gi}
            limits: {memory: 2Gi}
          # /alive depends on no other pod. /ready passes while this pod can write to the journal.
          startupProbe:
            httpGet: {path: /alive, port: management, scheme: HTTPS}
            periodSeconds: 2
            failureThreshold: 150
          livenessProbe:
            httpGet: {path: /alive, port: management, scheme: HTTPS}
            periodSeconds: 10
            timeoutSeconds: 5
          readinessProbe:
            httpGet: {path: /ready, port: management, scheme: HTTPS}
            periodSeconds: 5
            timeoutSeconds: 2
          volumeMounts:
            - {name: settings, mountPath: /etc/app, readOnly: true}
            - {name: tls, mountPath: /etc/app-tls, readOnly: true}
            - {name: tokens, mountPath: /etc/app-tokens, readOnly: true}
            - {name: data, mountPath: /var/lib/app}
            - {name: backups, mountPath: /backups}
      volumes:
        - name: settings
          configMap: {name: app}
        - name: tls
          secret: {secretName: app-tls, defaultMode: 288} # 0440
        - name: tokens
          secret: {secretName: app-tokens, defaultMode: 288} # 0440
        - name: backups
          persistentVolumeClaim: {claimName: app-backups}
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests: {storage: 20Gi}
---
# The voters share it. Copy its files off the cluster.
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: app-backups
spec:
  accessModes: [ReadWriteMany]
  resources:
    requests: {storage: 100Gi}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: journal
spec:
  maxUnavailable: 1
  selector:
    matchLabels: {app: app, component: voter}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: entities
spec:
  replicas: 4
  strategy:
    rollingUpdate: {maxSurge: 1, maxUnavailable: 0}
  selector:
    matchLabels: {app: app, component: entities}
  template:
    metadata:
      labels: {app: app, component: entities}
    spec:
      # Longer than a coordinated shutdown, which hands over shards and leadership.
      terminationGracePeriodSeconds: 95
      automountServiceAccountToken: false
      securityContext:
        runAsNonRoot: true
        runAsUser: 1000
        fsGroup: 1000
        seccompProfile: {type: RuntimeDefault}
      containers:
        - name: app
          image: registry.example/app:1.0
          securityContext:
            allowPrivilegeEscalation: false
            capabilities: {drop: [ALL]}
          env:
            - name: NODE_NAME
              valueFrom:
                fieldRef: {fieldPath: status.podIP}
            - {name: NODE_ROLE, value: entities}
            # conf/jvm.options explains the -XX options.
            - name: JAVA_TOOL_OPTIONS
              value: >-
                -Dconfig.file=/etc/app/kubernetes.conf -Djava.security.properties=/etc/app/java.security
                -XX:+UseG1GC -XX:MaxRAMPercentage=50 -XX:+ExitOnOutOfMemoryError
                -XX:MaxGCPauseMillis=50 -XX:G1PeriodicGCInterval=60000 -XX:MetaspaceSize=256m -XX:+PerfDisableSharedMem
                -XX:MaxInlineLevel=4 -XX:FreqInlineSize=60 -XX:InlineSmallCode=500
          ports:
            - {name: artery, containerPort: 7355}
            - {name: management, containerPort: 7626}
            - {name: http, containerPort: 8080}
          # No CPU limit: throttling looks like a failure to the other nodes.
          resources:
            requests: {cpu: "1", memory: 2Gi}
            limits: {memory: 2Gi}
          # /alive depends on no other pod. /ready passes while this pod can write to the journal.
          startupProbe:
            httpGet: {path: /alive, port: management, scheme: HTTPS}
            periodSeconds: 2
            failureThreshold: 150
          livenessProbe:
            httpGet: {path: /alive, port: management, scheme: HTTPS}
            periodSeconds: 10
            timeoutSeconds: 5
          readinessProbe:
            httpGet: {path: /ready, port: management, scheme: HTTPS}
            periodSeconds: 5
            timeoutSeconds: 2
          # Kubernetes removes a pod from its Service while it stops it, so keep serving until every proxy knows.
          lifecycle:
            preStop: {sleep: {seconds: 5}}
          volumeMounts:
            - {name: settings, mountPath: /etc/app, readOnly: true}
            - {name: tls, mountPath: /etc/app-tls, readOnly: true}
            - {name: tokens, mountPath: /etc/app-tokens, readOnly: true}
            - {name: data, mountPath: /var/lib/app}
      volumes:
        - name: settings
          configMap: {name: app}
        - name: tls
          secret: {secretName: app-tls, defaultMode: 288} # 0440
        - name: tokens
          secret: {secretName: app-tokens, defaultMode: 288} # 0440
        - name: data
          emptyDir: {}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: entities
spec:
  maxUnavailable: 1
  selector:
    matchLabels: {app: app, component: entities}
---
# Sends the application's clients to the pods that are ready.
apiVersion: v1
kind: Service
metadata:
  name: app-http
spec:
  selector: {app: app, component: entities}
  ports:
    - {name: http, port: 80, targetPort: http}
---
# Only the cluster's own pods may reach Artery and Pekko Management. The kubelet's probes and
# kubectl port-forward are not affected.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: app
spec:
  podSelector:
    matchLabels: {app: app}
  policyTypes: [Ingress]
  ingress:
    - from:
        - podSelector:
            matchLabels: {app: app}
    - ports:
        - port: 8080
