"""Security integrations for single sign-on, provisioning and OAuth."""
