"""Reads scenarios through fedsim, and compares its results with those of the testbed."""
