# One campaign as an Indexed Job (Kubernetes 1.33 or later). Each pod is a shard.
#
#   kubectl create secret generic ijongo-store --from-env-file=aws.env   # or use a service account
#   kubectl create -f kubernetes.yaml
#   ijongo status -job UID s3://fuzzing/raft   # kubectl get job NAME -o jsonpath={.metadata.uid}
#
# A failure that the store does not take is lost with its pod, except for its input in the log.
apiVersion: batch/v1
kind: Job
metadata:
  generateName: ijongo-
spec:
  completionMode: Indexed
  completions: 16 # the same as IJONGO_SHARDS
  parallelism: 16
  backoffLimitPerIndex: 3
  podReplacementPolicy: Failed # never two copies of one shard at once
  podFailurePolicy:
    rules:
      - action: Ignore # an evicted shard resumes
        onPodConditions:
          - type: DisruptionTarget
            status: "True"
      - action: FailIndex # it has found a failure, and has finished
        onExitCodes:
          operator: In
          values: [1]
  ttlSecondsAfterFinished: 172800
  template:
    spec:
      restartPolicy: Never
      terminationGracePeriodSeconds: 40 # for the last upload
      shareProcessNamespace: true # process 1 then reaps orphans, which would count against the pod's limit
      securityContext:
        runAsNonRoot: true
        runAsUser: 65532
        seccompProfile: {type: RuntimeDefault}
      containers:
        - name: shard
          image: registry.example.com/raft-fuzz # see Dockerfile
          command: [/bundle/ijongo, fuzz, -store, "s3://fuzzing/raft", -workers, "8", -keep-going, -time, 8h]
          workingDir: /work
          env:
            - name: IJONGO_SHARDS
              value: "16"
            - name: IJONGO_JOB
              valueFrom:
                fieldRef:
                  fieldPath: metadata.labels['batch.kubernetes.io/controller-uid']
          envFrom:
            - secretRef:
                name: ijongo-store # AWS_ACCESS_KEY_ID, AWS_SECRET_ACCESS_KEY, AWS_REGION
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
          resources: # workers and snapshots keep within the limit, and within the node's podPidsLimit
            requests: {cpu: "8", memory: 8Gi}
            limits: {memory: 16Gi}
          volumeMounts:
            - {name: work, mountPath: /work}
            - {name: tmp, mountPath: /tmp} # for runs that outgrow the 64 MB of /dev/shm
      volumes:
        - name: work
          emptyDir: {}
        - name: tmp
          emptyDir: {}
