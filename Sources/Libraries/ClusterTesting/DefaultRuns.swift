/// The number of trials that a test of this library's subjects runs by default. Their trials take
/// several times as long as those of a small protocol, and much longer without optimization.
var defaultClusterRuns: Int {
  #if DEBUG && Optimized
    100
  #elseif DEBUG
    10
  #else
    1_000
  #endif
}
