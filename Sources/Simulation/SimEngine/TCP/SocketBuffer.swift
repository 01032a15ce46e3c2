/// The memory that Linux lets a socket use for the bytes that have not been acknowledged.
///
/// The sizes are those that `ss -m` shows on Linux (net/ipv4/tcp_input.c, tcp_sndbuf_expand).
struct SocketBuffer: Sendable {
  /// The memory that the kernel allows for each packet of the congestion window.
  private static let perWindowPacket: Int = 4_608
  /// The memory that a packet needs beside its bytes. An unsent one takes 17 writes at most.
  private static let packetOverhead: Int = 832
  private static let writesPerPacket: Int = 17

  /// A new socket has 46,080 bytes.
  private(set) var size: Int = CongestionWindow.initial * Self.perWindowPacket

  /// Returns the bytes of data that fit beside the overhead of sent `packets` and unsent `writes`.
  @inline(__always) func capacity(packets: Int, writes: Int) -> Int {
    size - (packets + writes / Self.writesPerPacket) * Self.packetOverhead
  }

  /// Linux enlarges a buffer only when an acknowledgment finds its writer blocked.
  mutating func expand(for window: CongestionWindow) {
    size = max(size, window.packets * Self.perWindowPacket)
  }
}
