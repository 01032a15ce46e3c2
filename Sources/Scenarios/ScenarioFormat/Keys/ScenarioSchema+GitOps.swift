import FedsimControlPlane
import FedsimJSON
import FedsimPlans

extension GitOpsPlan: ScenarioSection {
  static let defaults: GitOpsPlan = GitOpsPlan()
}

extension ScenarioSchema {
  static let gitOpsKeys: KeyTable<GitOpsPlan> = KeyTable(
    "gitops", "the GitOps settings", plural: "GitOps settings",
    "The tool that applies Deployments from Git. A Deployment step without `group` is then a "
      + "commit, and one with `group` is a manual edit of that cluster.",
    refusals: [
      "preset": "name the tool with \"tool\"",
      "hub": "name Argo CD's management cluster with \"cluster\"",
    ],
    [
      Key.stored(
        "tool", \.settings.tool, .choice(), required: true,
        "Argo CD writes to all clusters from one of them, and Flux runs in each. Neither moves "
          + "replicas when a cluster is lost."),
      Key.manual(
        "repository", .region,
        fallback: "a hosted service near the first cluster, which survives the loss of a region",
        "The region of the Git server, which is lost together with that region."),
      Key.stored(
        "cluster", \.cluster, .optional(.cluster),
        fallback: "the first cluster without workers, or else the first cluster",
        "The management cluster, in which Argo CD runs."),
      Key.stored(
        "perCluster", \.settings.isPerCluster, .boolean,
        "Whether each cluster runs an Argo CD of its own, in place of a management cluster."
      )
      .tuned("true", for: .deployments, as: "an Argo CD in each cluster"),
      Key.stored(
        "interval", \.settings.interval, .optional(.duration(.between("1s", "24h"))),
        fallback: "\"2m\" for Argo CD, and \"1m\" for Flux",
        flag: "Argo CD timeout.reconciliation, or Flux GitRepository spec.interval",
        "The time between two polls of Git. Argo CD adds up to 60 s, and Flux varies it by 5%."),
      Key.stored(
        "webhook", \.settings.hasWebhook, .boolean,
        "Whether Git announces each commit. A controller that misses this finds the commit at its "
          + "next poll."
      )
      .tuned("true", for: .deployments, as: "a webhook from the Git server"),
      Key.stored(
        "selfHeal", \.settings.selfHeals, .boolean,
        flag: "Argo CD Application spec.syncPolicy.automated.selfHeal",
        "Whether Argo CD reverts manual edits without waiting for the next commit. It has no "
          + "effect under a progressive sync."),
      Key.stored(
        "wave", \.settings.wave, .optional(.integer(1...64)), fallback: "all clusters at once",
        flag: "Argo CD ApplicationSet spec.strategy.rollingSync, or the stages of a pipeline",
        "The number of clusters that get a commit at a time, in the order of `kubernetes`. The "
          + "next ones wait until those are healthy. Under a central Argo CD, they can overtake."
      )
      .tuned(
        "1", for: .badVersions, as: "a rollout to one cluster at a time",
        risk: "Rollouts take longer."
      )
      .tuned(
        "1", for: .badVersions,
        as: "an Argo CD in each cluster, and a pipeline that promotes each version",
        with: "gitops.perCluster=true", risk: "Rollouts take longer."),
      Key.stored(
        "skipAfter", \.settings.skipAfter, .optional(.duration(.between("0s", "24h"))),
        fallback: "never",
        "The time after which the pipeline of `wave` skips a cluster that cannot deploy. It "
          + "applies to Flux and to `perCluster`."
      )
      .tuned(
        "1m", for: .deployments, as: "a pipeline that skips a cluster which it cannot reach",
        risk: "The later clusters then get a version that was not tried."),
      Key.stored(
        "workers", \.settings.workers, .integer(1...1_000),
        flag: "argocd-application-controller --operation-processors, or kustomize-controller "
          + "--concurrent",
        "The number of syncs that run at once; Flux's default is 4. An unreachable cluster holds "
          + "a worker of Argo CD until its calls fail."),
      Key.stored(
        "wait", \.settings.healthTimeout, .optional(.duration(.between("30s", "10m"))),
        fallback: "no health checks", flag: "Flux Kustomization spec.wait and spec.timeout",
        "The longest time for which a worker of Flux waits for a Deployment to become healthy. "
          + "With it, each Deployment has a Kustomization of its own."
      )
      .tuned("30s"),
      Key.stored(
        "applyInterval", \.settings.applyInterval, .duration(.between("10s", "1000h")),
        flag: "Flux Kustomization spec.interval",
        "The time after which Flux applies the same commit again, which reverts manual edits and "
          + "retries a failed apply."),
    ],
    derived: { gitOps, resolved in ["repository": gitOps.repository.map(resolved.region) ?? .null] }
  )
}
