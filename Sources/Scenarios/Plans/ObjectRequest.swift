import FedsimFederation
import FedsimResults
import FedsimSimKernel

/// An object that steps write and read by its name.
public struct NamedObject: Hashable, Sendable {
  public var kind: ResourceKind
  public var name: String

  public init(kind: ResourceKind, name: String) { (self.kind, self.name) = (kind, name) }

  /// Creates the object that `text` names, such as "flags" or "Secret/db". Fails if the text before
  /// a slash is not a kind, or if no name follows it.
  public init?(_ text: String) {
    guard let slash = text.firstIndex(of: "/") else {
      self.init(kind: .configMap, name: text)
      return
    }
    let (prefix, name) = (text[..<slash].lowercased(), String(text[slash...].dropFirst()))
    guard let kind = ResourceKind.allCases.first(where: { $0.rawValue.lowercased() == prefix }),
      !name.isEmpty
    else { return nil }
    self.init(kind: kind, name: name)
  }

  /// The name in reports, which has the kind unless that goes without saying.
  public var text: String { kind == .configMap ? name : "\(kind.rawValue)/\(name)" }
}

/// The single request of a step that names an object or a service.
public struct ObjectRequest: Equatable, Sendable {
  public var action: ObjectAction
  public var object: NamedObject
  /// The region or cluster that the step names.
  public var origin: String
  /// The region of the client, and the cluster to which it sends the request.
  public var region: Int
  public var group: Int
  /// The label of the version that a put writes; nil for other actions.
  public var value: String?
  /// The time for which the client waits; nil for that of a load.
  public var timeout: SimDuration?
  /// The index of the service that an export, a withdrawal or a lookup names; nil for an object.
  public var service: Int?
  /// The number of ready endpoints that an export publishes.
  public var endpoints: Int = 0

  public init(action: ObjectAction, object: NamedObject, origin: String, region: Int, group: Int) {
    (self.action, self.object, self.origin) = (action, object, origin)
    (self.region, self.group) = (region, group)
  }

  /// The name of the object or the service in reports.
  public var subject: String { service == nil ? object.text : object.name }

  /// The request in words, such as "get flags from eu-west-1".
  public var text: String { "\(action.rawValue) \(subject) from \(origin)" }

  /// The client that sends the request, as a load that begins no operations of its own.
  public var client: LoadPlan {
    let size = Int(object.kind.defaultPayloadBytes)
    return LoadPlan(
      name: "steps/\(group)/\(size)/\(timeout?.nanoseconds ?? 0)", region: region,
      target: .group(group), arrivals: .closed(clients: 0, think: .zero), mix: [], keyCount: 1,
      keyChoice: .uniform, ownership: .others, valueSize: size, timeout: timeout, service: nil)
  }
}

extension LoadPlan {
  /// Whether this is the client of some steps' requests, which count in no load's metrics.
  public var isClientOfSteps: Bool { mix.isEmpty }
}

extension Plan {
  /// The objects that steps name, in the order of their first steps.
  public var namedObjects: [NamedObject] {
    var objects: [NamedObject] = []
    for case let request? in steps.map(\.request)
    where request.service == nil && !objects.contains(request.object) {
      objects.append(request.object)
    }
    return objects
  }

  /// This plan as it is simulated, with the clients of its steps' requests after its other loads.
  public var withClientsOfSteps: Plan {
    var plan = self
    for case let client? in steps.map(\.request?.client) where !plan.loads.contains(client) {
      plan.loads.append(client)
    }
    return plan
  }
}
