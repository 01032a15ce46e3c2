/// The number of trials that a test of this library's subjects runs by default. Their trials take
/// several times as long as those of a small protocol, and a debug build is 15 times as slow.
var defaultClusterRuns: Int {
  #if DEBUG
    10
  #else
    1_000
  #endif
}
