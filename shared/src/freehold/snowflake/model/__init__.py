"""The types that a kind is declared with: kinds, fields and codecs. Pure."""
