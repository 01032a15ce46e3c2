import FedsimDocuments

/// The results of a command, which can be presented as a `Report`.
package protocol Reportable {
  /// Returns the report that `options` ask for, with its tables and charts sized for `frame`.
  func report(_ options: ReportOptions, in frame: ReportFrame) -> Report
}

extension Reportable {
  /// Returns the report as terminal text, Markdown, or a self-contained page or picture.
  package func rendered(as format: ReportFormat, _ options: ReportOptions) -> String {
    let frame = ReportFrame(options.display, format)
    return report(options, in: frame).rendered(in: frame)
  }
}

/// Results that can also be written as data for other programs.
package protocol Exportable: Reportable {
  /// Returns the results as a JSON document.
  func json(_ options: ReportOptions) -> String
  /// Returns the results as CSV with a header line.
  func csv(_ options: ReportOptions) -> String
}
