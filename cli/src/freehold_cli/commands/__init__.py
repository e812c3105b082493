"""The commands of the CLI, with their options and help texts.

Help and shell completion load all of these modules and must answer at once. So each command imports its implementation
when it runs, and the top of a module imports no kind, no client and no pydantic model.
"""
