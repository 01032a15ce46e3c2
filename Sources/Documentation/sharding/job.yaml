# Runs one shard of a fedsim command in each pod of an Indexed Job (Kubernetes 1.26 or newer).
# The claim "fedsim" must be ReadWriteMany, and hold the programs in bin/ and your scenario files.
apiVersion: batch/v1
kind: Job
metadata:
  name: fedsim
spec:
  completionMode: Indexed
  completions: 8 # Keep FEDSIM_SHARD_COUNT equal to this.
  parallelism: 8
  backoffLimit: 16
  podFailurePolicy:
    rules:
      # A pod that is evicted or preempted is replaced, and its successor resumes.
      - action: Ignore
        onPodConditions:
          - type: DisruptionTarget
            status: "True"
      # A wrong command line or scenario would fail again.
      - action: FailJob
        onExitCodes:
          operator: In
          values: [64, 65, 66]
  template:
    spec:
      restartPolicy: Never
      automountServiceAccountToken: false
      containers:
        - name: fedsim
          # Any image will do that has libstdc++ and a glibc as new as that of the build machine.
          image: debian:stable-slim
          workingDir: /data
          command: [/data/bin/fedsim]
          args: [run, "builtin:three-regions", --seeds, "1..16", --keep, runs, --shard, auto, --jobs, "1"]
          env:
            # Kubernetes sets JOB_COMPLETION_INDEX, but has no variable for the number of indexes.
            - name: FEDSIM_SHARD_COUNT
              value: "8"
          resources:
            requests:
              cpu: "1"
              memory: 512Mi
          volumeMounts:
            - name: data
              mountPath: /data
      volumes:
        - name: data
          persistentVolumeClaim:
            claimName: fedsim
