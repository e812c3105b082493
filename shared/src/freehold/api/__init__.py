"""Building blocks of the custom resource API: base model, CRD description, CEL rules and reasons. Pure."""
