from __future__ import annotations

from pydantic import ValidationError

from freehold.admission.result import ALLOWED, AdmissionResult, Cause, denied
from freehold.kube.objects import Object
from freehold.snowflake.planner import allowlists
from freehold.snowflake.provider import config, login_policy
from freehold.snowflake.provider.config import ProviderConfigSpec
from freehold.snowflake.provider.login_policy import LoginPolicy


def validate_provider_config(policy: LoginPolicy, namespace: str, new: Object, old: Object | None) -> AdmissionResult:
    """Check a created or updated ProviderConfig against the login policy. `old` is None on creation.

    Raises:
        ValidationError: This release cannot read the spec.
    """
    spec = new.parsed(ProviderConfigSpec)
    if violation := login_policy.check_login(policy, namespace, spec):
        if old is None or violation != _previous_violation(policy, namespace, old):
            return denied(Cause(violation.reason), violation.message)
        # The violation is not new. Only warn, so that it can be fixed in steps.
        return ALLOWED.with_warnings(violation.message, *allowlists.provider_warnings(spec))
    annotation_errors = filter(None, (config.confirmation_error(new.annotations),))
    return ALLOWED.with_warnings(*allowlists.provider_warnings(spec), *annotation_errors)


def _previous_violation(policy: LoginPolicy, namespace: str, old: Object) -> login_policy.LoginDenial | None:
    try:
        return login_policy.check_login(policy, namespace, old.parsed(ProviderConfigSpec))
    except ValidationError:
        return None
