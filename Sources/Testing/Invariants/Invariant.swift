import FedsimHostileWorld
import FedsimInvariantCatalogue

/// The promises that are checked, by the names that reports use.
public enum Invariant: String, CaseIterable, Hashable, Sendable {
  case r1 = "R1"
  case r2 = "R2"
  case r3 = "R3"
  case r4 = "R4"
  case r5 = "R5"
  case r6 = "R6"
  case r7 = "R7"
  case r8 = "R8"
  case r9 = "R9"
  case r10 = "R10"
  case s1 = "S1"
  case s2 = "S2"
  case s3 = "S3"
  case c1 = "C1"
  case c2 = "C2"
  case c3 = "C3"
  case q1 = "Q1"
  case q2 = "Q2"
  case x1 = "X1"
  case x2 = "X2"
  case p1 = "P1"
  case d1 = "D1"
  case d2 = "D2"
  case d3 = "D3"
  case w1 = "W1"
  case w2 = "W2"
  case w3 = "W3"
  case w4 = "W4"
  case w5 = "W5"
  case w6 = "W6"
  case w7 = "W7"
  case w8 = "W8"
  case w9 = "W9"
  case m1 = "M1"
  case m2 = "M2"
  case l1 = "L1"
  case l2 = "L2"
  case l3 = "L3"
  case l4 = "L4"
  case l5 = "L5"
}

/// The invariants about replication progress and time limits. They are separate from `Invariant` so
/// that existing exhaustive switches over that type keep compiling.
public enum ExtendedInvariant: String, CaseIterable, Hashable, Sendable {
  case c4 = "C4"
  case c5 = "C5"
  case x3 = "X3"
  case p2 = "P2"
  case l6 = "L6"
  case l7 = "L7"
  case l9 = "L9"
  case l10 = "L10"
  case l11 = "L11"
  case r11 = "R11"
  case s4 = "S4"
  case q3 = "Q3"
  case p3 = "P3"
}

/// One row a promise: what `explain` prints.
public enum InvariantTable {
  /// A promise, what kind of promise it is, and its text.
  public struct Row: Sendable {
    public var invariant: Invariant
    public var kind: FindingClass
    public var text: String
  }

  /// All rows, in the order of the names.
  public static var rows: [Row] {
    Invariant.allCases.map { Row(invariant: $0, kind: $0.kind, text: $0.text) }
  }

  /// The row of the invariant called `name`; nil if there is none.
  public static func row(_ name: String) -> Row? { rows.first { $0.invariant.rawValue == name } }

  /// The codes of the invariants that only federations have, such as "F1".
  package static var federationCodes: [String] {
    InvariantDescription.all.map(\.name).filter {
      $0.first?.isUppercase == true && Invariant(rawValue: $0) == nil
        && ExtendedInvariant(rawValue: $0) == nil
    }
  }

  /// Returns the title of the invariant with this code; nil if the catalog has none.
  package static func title(of code: String) -> String? { InvariantDescription.named(code)?.title }
}

extension Invariant {
  /// The kind of the promise.
  public var kind: FindingClass { FindingClass(of: rawValue) }

  /// The promise in one line.
  public var text: String { InvariantDescription.named(rawValue)?.meaning ?? "" }
}

extension FindingClass {
  /// The kind of the promise that findings call `code`.
  package init(of code: String) {
    self = InvariantDescription.named(code).flatMap { Self(rawValue: $0.kind.rawValue) } ?? .safety
  }
}
