import FedsimAdvice
import FedsimResults
import FedsimScenarioFormat
import XCTest

final class RealSettingTests: XCTestCase {
  /// A setting that advice has no value for would be listed, but never tried.
  func testEveryRealSettingIsAValueThatAdviceTries() {
    for preset in FederationPreset.allCases {
      for setting in preset.realSettings ?? [] {
        let key = ScenarioSchema.tunableKeys.first { $0.path == setting.key.rawValue }
        let values = key?.field.tunings.map(\.literal) ?? []
        XCTAssert(values.contains { $0 == setting.value ?? $0 }, "\(preset): \(setting)")
      }
    }
  }
}
