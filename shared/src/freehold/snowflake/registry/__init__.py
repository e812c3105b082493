"""The registry, which records ownership in the account so that it holds across clusters. Pure."""
