/// A binary min-heap, ordered by a closure.
package struct BinaryHeap<Element: Sendable>: Sendable {
  private var elements: ContiguousArray<Element> = []
  private let precedes: @Sendable (Element, Element) -> Bool

  package init(_ precedes: @escaping @Sendable (Element, Element) -> Bool) {
    self.precedes = precedes
  }

  package var first: Element? { elements.first }

  package mutating func insert(_ element: Element) {
    elements.append(element)
    var i = elements.count - 1
    while i > 0, precedes(elements[i], elements[(i - 1) / 2]) {
      elements.swapAt(i, (i - 1) / 2)
      i = (i - 1) / 2
    }
  }

  package mutating func removeFirst() -> Element? {
    guard let last = elements.popLast() else { return nil }
    guard let first = elements.first else { return last }
    elements[0] = last
    var i = 0
    while true {
      var least = i
      for child in [2 * i + 1, 2 * i + 2] where child < elements.count {
        if precedes(elements[child], elements[least]) { least = child }
      }
      guard least != i else { return first }
      elements.swapAt(i, least)
      i = least
    }
  }
}
