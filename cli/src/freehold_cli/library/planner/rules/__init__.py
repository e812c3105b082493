"""`plan --rules`: the violations that the gains of a plan cause, and the names in the rules that do not exist."""
