"""The access section of a plan: who gains and who loses which privileges."""
