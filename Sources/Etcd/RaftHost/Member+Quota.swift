import FedsimKeyValue
import FedsimRaftCore
import FedsimSimKernel

// A member checks every write against its quota before it proposes the write (etcd v3rpc/quota.go).
// Writes that are in flight together can still exceed it, which `MemberOutput.isAlarmDue` reports.
extension Member {
  /// The command with which this member raises the NOSPACE alarm.
  public var noSpaceAlarm: Command {
    .alarm(AlarmRequest(StoreAlarm(member: id.rawValue, .noSpace), isRaised: true))
  }

  /// Proposes the NOSPACE alarm instead of the write of `request`. The request is refused once the
  /// alarm has been applied.
  @inline(never) mutating func refuseOverQuota(
    _ request: MemberRequestID, at now: SimTime, books: inout GroupBooks, output: inout MemberOutput
  ) {
    var data = EntryHead.encode(
      request, server: id, incarnation: incarnation, capacity: CommandCoding.stride)
    EntryHead.markAsRefusal(&data)
    CommandCoding.append(noSpaceAlarm, to: &data)
    submit(Entry(data: data), request: request, at: now, books: &books, output: &output)
  }
}
