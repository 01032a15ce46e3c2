@_exported import Containers
