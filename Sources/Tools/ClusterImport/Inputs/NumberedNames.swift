import FedsimText

/// Returns a warning if `names` skip numbers, as worker-1 and worker-3 do. Addresses and random
/// suffixes are too sparse to count as a sequence.
func gapsInNumbers(of names: [String], noun: String) -> [String] {
  var (stems, numbers): ([Substring: Int], [[Int]]) = ([:], [])
  for name in names {
    let host = name.prefix { $0 != "." }
    let digits = host.utf8.reversed().prefix(while: \.isDigit).count
    let stem = host.dropLast(digits)
    let isAddress = stem.split(separator: "-").suffix(2).allSatisfy { Int($0) != nil }
    guard 1...4 ~= digits, !isAddress, let number = Int(host.suffix(digits)) else { continue }
    let index = stems[stem] ?? numbers.count
    if index == numbers.count { numbers.append([]) }
    stems[stem] = index
    numbers[index].append(number)
  }
  func gaps(_ sequence: [Int]) -> [Int]? {
    guard let low = sequence.min(), let high = sequence.max(), high - low < 3 * sequence.count
    else { return nil }
    // A sequence that starts just above 1 has probably lost its start.
    let (present, first) = (Set(sequence), 2...9 ~= low ? 1 : low)
    return (first...high).filter { !present.contains($0) }
  }
  // Some clusters number all their machines in one sequence, whatever their role.
  let all = numbers.flatMap(\.self)
  if Set(all).count == all.count, gaps(all) == [] { return [] }
  let skipped = numbers.filter { $0.count > 1 }.flatMap { gaps($0) ?? [] }.distinct
  let list = skipped.prefix(5).map(String.init) + (skipped.count > 5 ? ["others"] : [])
  return list.isEmpty
    ? [] : ["the numbers in the names of \(noun) skip \(list.listed), so some may be missing"]
}
