// The simulator is divided into targets to shorten its build. Its users need only this import.
@_exported import FedsimSimClients
@_exported import FedsimSimEngine
@_exported import FedsimSimFederation
@_exported import FedsimSimObservers
@_exported import FedsimSimSystem
