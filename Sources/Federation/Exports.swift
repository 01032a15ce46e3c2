// Nearly every declaration of this module names clusters or objects.
@_exported import Objects
