// The search is a target of its own because it is the only part that is worth optimizing.
@_exported import FedsimLayoutSearch
