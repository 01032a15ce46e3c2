/// The section of `defaults.md` on the settings of Istio, which the code has only in its advice.
enum IstioTables {
  static let section: String = """
    ## Istio

    These tables say how to simulate Istio's [outlier \
    detection](discovery.md#proxies-and-outlier-detection).

    | Istio's settings | Write | After the loss of a cluster |
    |---|---|---|
    | None | `federation: { preset: istio }` | Its share of the calls fails until it returns. \
    The proxy retries only after 10 s, so a longer `timeout` hides that. |
    | All of those below | `federation: { preset: istio, endpointChoice: ambassador }` | A few \
    calls take 1 s longer here and 2 to 4 s in Istio, and the others go to the next locality. |
    | `outlierDetection` with the default limit of 10% | `federation: { preset: istio, \
    endpointChoice: locality }` | Too few endpoints are ejected, so callers stay with the \
    failing locality. |

    | `ambassador` stands for | In a | Without it |
    |---|---|---|
    | `outlierDetection.maxEjectionPercent: 100` | DestinationRule | Most endpoints of a lost \
    cluster stay in use. |
    | `connectTimeout: 1s` | DestinationRule | A new connection waits 10 s. |
    | `localityLbSetting.failover` to the nearest region | DestinationRule | All other regions \
    share the calls, however distant. |
    | `retries` with `attempts: 4` and `retryOn: connect-failure,reset,503` | VirtualService | \
    Rejected calls fail, since Istio 1.24. Two retries may never leave the region. |
    | `retries.retryRemoteLocalities: true` | VirtualService | A retry stays in the failing \
    locality. |
    | `retries.perTryTimeout: 1s`, plus the server's time | VirtualService | A call on an open \
    connection waits for its own timeout. |

    """
}
