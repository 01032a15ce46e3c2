import FedsimTestSupport

@testable import FedsimCommands
@testable import fedsim_evidence

/// Returns the usage errors of each call of `fedsim` in the shell command `line`, without running
/// any of them. The shell runs in `folder`, where redirections may create files.
func usageErrors(in line: String, folder: String) throws -> [String] {
  // A function stands in for fedsim, and an empty path keeps every other program from starting.
  let script = """
    exec 9>&1 >/dev/null 2>&1; mkdir -p out; PATH=/nonexistent
    fedsim() { printf '%s\\0' "$@" >&9; printf '\\1' >&9; }
    \(line)
    """
  let calls = try Programs.debug().run(script, in: folder).output.split(separator: "\u{1}")
  return calls.compactMap { call in
    let words = call.split(separator: "\0").map(String.init)[...]
    do throws(UsageError) {
      var leading = ArgumentParser(words, for: Invocation.root, others: Invocation.specs)
      let (known, rest) = try leading.parseLeadingOptions()
      guard let name = rest.first else { return nil }
      let commands = Invocation.commands + FedsimEvidence.commands
      guard let spec = commands.map({ $0.spec }).first(where: { $0.name == name }) else {
        return "unknown subcommand \(name)"
      }
      if Invocation.asksForHelp(rest) { return nil }
      var parser = ArgumentParser(
        rest.dropFirst(), for: spec, known: known, others: Invocation.specs)
      _ = try parser.parseAll()
      return nil
    } catch {
      return error.text
    }
  }
}
