"""The changes that only a plan denies. The controllers would apply them, but they leave or give access unnoticed."""
