@_exported import ConsensusTesting
