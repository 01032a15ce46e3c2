import FedsimResults
import FedsimScenarioFormat
import XCTest

/// The settings that a report may name are keys of a scenario.
final class SettingKeyTests: XCTestCase {
  func testEverySettingIsAKeyAndEveryTuningFitsItsKey() {
    let facts: [Setting] = [
      .isManaged, .hostedNear, .connectionsEndAt, .tooFewConnections, .hasRandomLeader, .loadPeriod,
      .memberLabel,
    ]
    let shortNames: [Setting] = [.rtt, .bandwidth, .window, .loss]
    for setting in Setting.allCases where !(facts + shortNames).contains(setting) {
      var objects = [ScenarioSchema.root]
      for name in setting.path().split(separator: ".") {
        let field = objects.flatMap { $0.fields(variant: nil) }.first { $0.key == name }
        XCTAssertNotNil(field, setting.rawValue)
        objects = field?.type.objects ?? []
      }
    }
    for (path, field) in ScenarioSchema.tunableKeys {
      for tuning in field.tunings {
        XCTAssertNotEqual(tuning.words + field.flag, "", path)
        if case .choice(let names) = field.type {
          XCTAssertTrue(names.contains(tuning.value(after: nil)), path)
        }
      }
    }
  }
}
