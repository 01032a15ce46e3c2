import FedsimResults
import FedsimSimKernel
import FedsimTracing

/// All that a frame shows of one design at one instant. Regions are numbered by their columns.
struct Scene {
  struct Member {
    enum Role: String {
      case leader, follower, learner, candidate, down, paused, starting
      case preCandidate = "pre-candidate"
    }

    /// The election timer of a follower or a candidate.
    struct Timer {
      /// The time after which the member campaigns, unless a message resets the timer.
      let remaining: SimDuration
      /// The randomized timeout from which it runs down.
      let timeout: SimDuration
    }

    /// The member's part in an election.
    enum Ballot {
      case counting(granted: Int, quorum: Int)
      /// It knows no leader, and has voted for the member with this short name.
      case cast(candidate: String)
    }

    /// The end of its name, which distinguishes it from the cluster's others in its region.
    let shortName: String
    let role: Role
    let term: UInt64
    /// The timer is nil for a member that cannot campaign, and the ballot if it has no such part.
    let timer: Timer?
    let ballot: Ballot?
    /// The index of the last entry of its log, and of the last that it knows to be committed.
    let lastIndex: Int64
    let commitIndex: Int64
  }

  /// The members that one cluster has in one region, and what they hold.
  struct Place {
    let cluster: String
    let isHub: Bool
    let members: [Member]
    /// Whether the cluster has a leader, and the highest index in any of its logs.
    let hasLeader: Bool
    let highestIndex: Int64
    /// The state of each of the scene's objects and services; nil where it is not known.
    let objects: [ObjectHistory.Period?]
    let services: [ObjectHistory.Period?]
    /// Whether the cluster is the only one that may write each object.
    let owns: [Bool]
  }

  /// A message between two regions.
  struct Message {
    /// A rank by which messages compete for room.
    enum Interest: Comparable { case routine, data, notable }

    let label: String
    let interest: Interest
    let from: Int
    let to: Int
    /// The part of its way that it has covered, from 0 to 1.
    let progress: Double
  }

  /// A region that a partition isolates, or that is lost.
  struct Disconnection {
    let column: Int
    let since: SimTime
    let isLost: Bool
  }

  let time: SimTime
  /// Rows of places by column. Clusters that share a region are in different lanes.
  var lanes: [[Place?]] = []
  /// The number of clusters that have no lane, because there are too many.
  var hiddenClusterCount: Int = 0
  var objectNames: [String] = []
  var serviceNames: [String] = []
  /// Whether any cluster exports each of the services.
  var isExported: [Bool] = []
  var messages: [Message] = []
  /// The word for the requests of the charts, and the state of each column's clients.
  var requestNoun: String = ""
  var clients: [ClientMonitor.RegionState?] = []
  var disconnections: [Disconnection] = []
  var faults: [BegunFault] = []
  /// The shortest and the longest median round trip between two regions; nil with one region.
  var roundTrips: ClosedRange<SimDuration>?
  var remarks: [RunCommentary.Remark] = []
}
