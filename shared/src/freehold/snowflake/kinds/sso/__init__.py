"""Single sign-on: security integrations for SAML, provisioning and OAuth."""
