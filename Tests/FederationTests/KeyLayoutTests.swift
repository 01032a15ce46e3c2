import FedsimFederation
import FedsimKeyValue
import XCTest

/// The keys that a federation uses in a store, which it may share with a Kubernetes cluster.
final class KeyLayoutTests: XCTestCase {
  func testEveryKeyHasExactlyOneMeaning() {
    for (clusterCount, objectCount) in (1...6).flatMap({ count in (0...4).map { (count, $0) } }) {
      var catalogue = ObjectCatalogue(clusterCount: clusterCount)
      for number in 0..<objectCount {
        let origin = ClusterID(number % clusterCount)
        _ = catalogue.intern(
          ObjectKey(kind: .configMap, namespace: "default", name: "o\(number)", origin: origin))
      }
      let members = (0..<clusterCount).map { ClusterID($0) }
      let roles: [ObjectRole] =
        [.object, .binding, .status, .stamp, .deletion, .cluster, .lease, .policy]
        + members.flatMap { [.work($0), .report($0), .readiness($0), .rolledOut($0)] }
      var used: Set<Int> = []
      for object in (0..<catalogue.keyCount).map({ KeyID(UInt32($0)) }) {
        for role in roles {
          let key = catalogue.key(role, of: object)
          XCTAssertTrue(used.insert(Int(key.index)).inserted, "\(role) of \(object)")
          XCTAssertTrue(catalogue.meaning(of: key) == (role, object), "\(role) of \(object)")
        }
      }
      XCTAssertEqual(used, Set(0..<catalogue.firstForeignKey))
      for index in catalogue.firstForeignKey..<catalogue.firstForeignKey + 100 {
        XCTAssertEqual(catalogue.meaning(of: KeyID(UInt32(index))).role, .foreign)
        XCTAssertNil(catalogue.owner(of: KeyID(UInt32(index))))
      }
    }
  }
}
