import FedsimSimKernel
import FedsimText

/// The state of the controls, which does not affect any run.
struct PlayView {
  enum Page { case designs, help, allEvents }

  /// A line about the latest key.
  struct Notice {
    let text: String
    var isRefusal: Bool = false
    /// The real time for which it has been shown while the run was playing.
    var age: SimDuration = .zero
  }

  /// The speeds, in thousandths of real time.
  private static let speeds: [Int64] = [20, 200, 1_000, 5_000, 20_000]
  private static let realTime: Int64 = 1_000

  var page: Page = .designs
  /// The column of the selected region.
  var column: Int = 0
  /// The number of rows by which the page is scrolled.
  var scroll: Int = 0
  var isPaused: Bool = false
  /// Whether the simulation cannot keep up with the speed.
  var isLagging: Bool = false
  var notice: Notice?
  private var speed: Int64 = realTime

  /// Whether time moves slowly enough for single messages to be read.
  var isSlow: Bool { isPaused || speed < Self.realTime }

  /// The speed, such as "0.02x".
  var speedText: String {
    NumberText.trimmed(NumberText.fixed(speed, per: Self.realTime, decimals: 3)) + "x"
  }

  /// The time by which an arrow key moves, which is 5 s unless time is slowed down.
  var jump: SimDuration { min(simulated(in: .seconds(5)), .seconds(5)) }

  func simulated(in real: SimDuration) -> SimDuration { real * speed / Self.realTime }

  mutating func slowDown() { speed = Self.speeds.last { $0 < speed } ?? speed }
  mutating func speedUp() { speed = Self.speeds.first { $0 > speed } ?? speed }

  /// Shows `other`, or the designs if it is shown already.
  mutating func toggle(_ other: Page) { (page, scroll) = (page == other ? .designs : other, 0) }
}
