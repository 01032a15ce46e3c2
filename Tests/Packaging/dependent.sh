#!/usr/bin/env bash
# Builds and tests a package that depends on this checkout through a git URL. Its targets have the
# names that fedsim's targets would have without their prefix. It runs the README's test and
# the examples in ConsensusProperties. With --scenarios, it also runs the guide's and the tutorial's
# tests of ScenarioTesting, which builds the simulator again, and builds the guide's package, which
# has the trait Optimized.
set -euo pipefail
root=$(cd "$(dirname "$0")/../.." && pwd)
unset FEDSIM_WARNINGS_AS_ERRORS FEDSIM_RUNS FEDSIM_SEED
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
mkdir -p Tests/RaftCoreTests Tests/MyTests Sources/bench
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

# Prints the block number $2 of the page $1, among those in the language $3 or else in Swift.
example() {
  awk -v wanted="$2" -v fence="\`\`\`${3-swift}" \
    '/^```/ { inside = $0 == fence && ++count == wanted; next } inside' "$root/$1"
}
# Seeds follow from a test's module and file, so these have the names that the manual uses.
example README.md 1 >Tests/MyTests/EtcdTests.swift
cp "$root"/Tests/ConsensusProperties/*.swift Tests/MyTests
tutorial=Sources/Documentation/tutorial.md

if [ $# = 1 ]; then
  cp -R "$root/scenarios" .
  example $tutorial 1 >Tests/MyTests/FlagsTests.swift
  example $tutorial 3 yaml >flags.yaml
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
let products: [Target.Dependency] = [$products].map { .product(name: \$0, package: "fedsim") }
let package = Package(
  name: "user", platforms: [.macOS(.v15)],
  dependencies: [.package(url: "file://$folder/fedsim", from: "1.0.0")],
  targets: names.map { .target(name: \$0) } + [
    .executableTarget(name: "bench"),
    .testTarget(name: "RaftCoreTests", dependencies: names.map { .target(name: \$0) } + products),
    .testTarget(name: "MyTests", dependencies: products),
  ])
END

fail() { tail -n 40 log >&2 && exit 1; }

# Runs the tests that match $1, whose output must contain $2.
check() { swift test --skip-build --filter "$1" >log 2>&1 && grep -q "$2" log || fail; }

# Checks that the log has the last output that the page $1 quotes. Three dots stand for any text.
check_quotation() {
  local line
  while IFS= read -r line; do
    [[ $(<log) == *${line//.../*}* ]] || { echo "$1 quotes: $line" >>log && fail; }
  done < <(example "$1" "$(grep -c '^```text' "$root/$1")" text)
}

# Prints the summary that the README's test has written to the log, without its advice.
summary() { sed -n '/^100 runs/,/^for /p' log | grep -v '^for '; }

# A plain `swift test` may also build fedsim's programs, which takes minutes.
swift build --product userPackageTests >log 2>&1 || fail
check DependentTests 'Executed 1 test, with 0 f'
check 'RaftExamples|FederationExamples' 'Executed [1-9][0-9]* tests, with 0 f'
FEDSIM_RUNS=100 check EtcdTests 'add traits: ."Optimized"'
check_quotation README.md
unoptimized=$(summary)
if [ $# = 1 ]; then
  check 'ScenarioTests|ScenarioSuite' 'Executed 2 tests, with 0 f'
  grep -q 'with 2 tests .*passed' log || fail
  # The tutorial's property is false on purpose.
  if swift test --skip-build --filter FlagsTests >log 2>&1; then fail; fi
  check_quotation $tutorial

  mkdir -p ../optimized/Tests/MyTests
  cp Tests/MyTests/{EtcdTests,*Examples}.swift ../optimized/Tests/MyTests
  cd ../optimized
  sed -n '/^.. swift-tools-version/,/^  ])/p' "$root/Sources/Testing/Guide/libraries.md" |
    sed "s|name: \"fedsim\", path: \"[^\"]*\"|url: \"file://$folder/fedsim\", from: \"1.0.0\"|" \
      >Package.swift
  swift build --product MyTestsPackageTests >log 2>&1 || fail
  check 'RaftExamples|FederationExamples' 'Executed [1-9][0-9]* tests, with 0 f'
  check EtcdTests '^FEDSIM_RUNS=1000 swift test --filter'
  diff <(echo "$unoptimized") <(summary)
fi
echo "A package that depends on fedsim builds and passes its tests."
