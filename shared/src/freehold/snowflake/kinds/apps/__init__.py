"""Apps and AI: Streamlit apps, notebooks, containers and search services."""
