#!/usr/bin/env bash
# Builds and tests a package that depends on this checkout through a git URL. Its targets have the
# names that fedsim's targets would have without their prefix. It runs the README's test. With
# --scenarios, it also runs the guide's tests of ScenarioTesting, which builds the simulator again.
set -euo pipefail
root=$(cd "$(dirname "$0")/../.." && pwd)
unset FEDSIM_WARNINGS_AS_ERRORS
case "$#:${1-}" in
  0:) products='"ConsensusTesting", "ClusterTesting"' ;;
  1:--scenarios) products='"ConsensusTesting", "ClusterTesting", "ScenarioTesting"' ;;
  *) echo "Usage: $0 [--scenarios]" >&2 && exit 64 ;;
esac
folder=$(mktemp -d)
trap 'rm -rf "$folder"' EXIT

mkdir "$folder/fedsim" "$folder/user"
cp -R "$root"/{Package.swift,Sources,Tests,Benchmarks,scenarios} "$folder/fedsim"
git=(git -C "$folder/fedsim" -c user.name=test -c user.email=test@example.com)
"${git[@]}" init -q
"${git[@]}" add .
"${git[@]}" commit -q --no-verify -m Test
"${git[@]}" tag 1.0.0

cd "$folder/user"
names=(RaftCore JSON Text Containers Commands Statistics SimKernel TestSupport)
mkdir -p Tests/RaftCoreTests Sources/bench
echo 'print("bench")' >Sources/bench/main.swift
for name in "${names[@]}"; do
  mkdir "Sources/$name"
  echo "public let own$name: Int = 1" >"Sources/$name/$name.swift"
  echo "import $name" >>Tests/RaftCoreTests/DependentTests.swift
done
cp "$root/Tests/ConsensusTestingTests/PrimaryBackup.swift" Tests/RaftCoreTests
cat >>Tests/RaftCoreTests/DependentTests.swift <<'END'
import ConsensusTesting
import XCTest

final class DependentTests: XCTestCase {
  func testBothPackagesWork() throws {
    XCTAssertEqual(ownRaftCore + ownJSON + ownText, 3)
    XCTAssertThrowsError(
      try simulate(PrimaryBackup.self, options: .init(), runs: 100) {
        ($0.shrinkLimit, $0.fixtures) = (0, .none)
      })
  }
}
END

# Prints the Swift block number $2 of the page $1.
example() {
  awk -v wanted="$2" '/^```/ { inside = $0 == "```swift" && ++count == wanted; next } inside' \
    "$root/$1"
}
example README.md 1 >Tests/RaftCoreTests/EtcdTests.swift

if [ $# = 1 ]; then
  cp -R "$root/scenarios" .
  files=$(example Sources/Testing/Guide/libraries.md 2)
  property=$(example Sources/Testing/Guide/libraries.md 3)
  cat >Tests/RaftCoreTests/ScenarioTests.swift <<END
import ScenarioTesting
import Testing
import XCTest

final class ScenarioTests: XCTestCase {
  func testFiles() throws { $files }
  $property
}

struct ScenarioSuite {
  @Test func files() throws { ${files/XCTAssertLessThan/expectLess} }
  @Test $property
  func expectLess(_ a: Duration, _ b: Duration) { #expect(a < b) }
}
END
fi

# The external data holds a test package that was written against an earlier release.
earlier=${FEDSIM_SHARED:-$root/../shared}/cases/testing
if [ -d "$earlier" ]; then
  cp "$earlier"/MyRaft.swift "$earlier"/MyRaftTests/*.swift Tests/RaftCoreTests
else
  echo "Skipped the test package of an earlier release, because the external data is absent."
fi

list=$(printf '"%s", ' "${names[@]}")
cat >Package.swift <<END
// swift-tools-version: 6.2
import PackageDescription

let names = [$list]
let package = Package(
  name: "user", platforms: [.macOS(.v15)],
  dependencies: [.package(url: "file://$folder/fedsim", from: "1.0.0")],
  targets: names.map { .target(name: \$0) } + [
    .executableTarget(name: "bench"),
    .testTarget(
      name: "RaftCoreTests",
      dependencies: names.map { .target(name: \$0) }
        + [$products].map { .product(name: \$0, package: "fedsim") }),
  ])
END

fail() { tail -n 40 log >&2 && exit 1; }

# Runs the tests that match $1, whose output must contain $2.
check() { swift test --skip-build --filter "$1" >log 2>&1 && grep -q "$2" log || fail; }

# A plain `swift test` would also build fedsim's programs, which takes minutes.
swift build --product userPackageTests >log 2>&1 || fail
check DependentTests 'Executed 1 test, with 0 f'
FEDSIM_RUNS=${FEDSIM_RUNS:-1} check EtcdTests 'Executed 1 test, with 0 f'
if [ $# = 1 ]; then
  check 'ScenarioTests|ScenarioSuite' 'Executed 2 tests, with 0 f'
  grep -q 'with 2 tests .*passed' log || fail
fi
echo "A package that depends on fedsim builds and passes its tests."
