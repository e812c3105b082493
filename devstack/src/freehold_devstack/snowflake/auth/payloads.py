"""Request bodies of the driver protocol. Declared fields are validated strictly, and others are ignored."""

from collections.abc import Mapping
from typing import Any, TypeVar

from aiohttp import web
from pydantic import BaseModel, ConfigDict, ValidationError
from pydantic.alias_generators import to_camel

from freehold_devstack.snowflake.sql import errors

_Parameters = Mapping[str, str | int | float | bool]

_STRICT = ConfigDict(strict=True, frozen=True, extra="ignore")


class Payload(BaseModel):
    """A JSON request body with camelCase field names."""

    model_config = ConfigDict(**_STRICT, alias_generator=to_camel)


class LoginData(BaseModel):
    """The `data` object of a login request, with uppercase field names."""

    model_config = ConfigDict(**_STRICT, alias_generator=str.upper)

    account_name: str = ""
    login_name: str = ""
    authenticator: str | None = None
    password: str | None = None
    token: str | None = None
    provider: str | None = None
    client_app_version: str | None = None
    session_parameters: _Parameters | None = None


class LoginPayload(Payload):
    """The body of /session/v1/login-request."""

    data: LoginData


class QueryPayload(Payload):
    """The body of /queries/v1/query-request."""

    sql_text: str
    parameters: _Parameters | None = None
    bindings: dict[str, Any] | list[Any] | None = None
    async_exec: bool = False
    describe_only: bool = False


class AbortPayload(Payload):
    """The body of /queries/v1/abort-request."""

    request_id: str


_P = TypeVar("_P", bound=Payload)


async def read_payload(request: web.Request, model: type[_P]) -> _P:
    """Read and validate a request body.

    Raises:
        SqlError: 390142 if the body cannot be decoded, is not JSON, or does not match the model.
    """
    try:
        return model.model_validate_json(await request.read())
    except (web.RequestPayloadError, ValidationError):
        raise errors.invalid_payload() from None
