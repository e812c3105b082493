"""The subset of Snowflake's HTTP driver protocol that the Python connector uses: logins, sessions and queries."""

import asyncio
from collections.abc import Awaitable, Callable, Mapping
from typing import Any

import orjson
from aiohttp import web

from freehold_devstack.snowflake.auth.login import LoginAttempt
from freehold_devstack.snowflake.auth.payloads import AbortPayload, LoginPayload, QueryPayload, read_payload
from freehold_devstack.snowflake.catalog.model import CURRENT_ATTRIBUTES, Context, StatementForm
from freehold_devstack.snowflake.catalog.parameters import PARAMETERS
from freehold_devstack.snowflake.catalog.sessions import Session, SessionStore, TokenPair
from freehold_devstack.snowflake.catalog.store import RecordChange
from freehold_devstack.snowflake.engine.accounts import EmulatedAccount
from freehold_devstack.snowflake.engine.engine import Engine
from freehold_devstack.snowflake.engine.faults import Fault, FaultSubject
from freehold_devstack.snowflake.engine.journal import MULTI_STATEMENT
from freehold_devstack.snowflake.engine.logins import (
    open_session,
    parse_session_parameters,
    set_current_objects,
    to_login_error,
)
from freehold_devstack.snowflake.engine.queries import Query, QueryRequest
from freehold_devstack.snowflake.server.storage import ResultStorage
from freehold_devstack.snowflake.sql import errors
from freehold_devstack.snowflake.sql.errors import LoginError, SqlError
from freehold_devstack.snowflake.sql.redaction import redact

IN_PROGRESS = "333333"
IN_PROGRESS_ASYNC = "333334"

_LOGIN_PARAMETERS = ("AUTOCOMMIT", "CLIENT_SESSION_KEEP_ALIVE", "CLIENT_TELEMETRY_ENABLED", "TIMEZONE")
"""Session parameters returned in the login response. The driver sends telemetry unless it is disabled here."""

_STATEMENT_TYPES = {
    "SELECT": 0x1000,
    "INSERT": 0x3100,
    "MERGE": 0x3400,
    "USE": 0x4300,
    "SHOW": 0x4400,
    "DESCRIBE": 0x4500,
    MULTI_STATEMENT.verb: 0xA000,
}
_ALTER_SESSION_TYPE, _DDL_TYPE = 0x4100, 0x6000
"""Statement type IDs for ALTER SESSION and for all verbs that have no entry above."""

_OK = {"data": None, "code": None, "message": None, "success": True}

_STATUSES = {429: web.HTTPTooManyRequests, 503: web.HTTPServiceUnavailable}

_Handler = Callable[[web.Request, Session], Awaitable[web.Response]]


def _json_response(body: Mapping[str, Any]) -> web.Response:
    return web.Response(body=orjson.dumps(body), content_type="application/json")


def _error_response(error: SqlError, data: Mapping[str, Any] | None = None) -> web.Response:
    return _json_response(
        {"data": data, "code": error.code, "message": error.message, "success": False, "headers": None}
    )


class DriverApi:
    """The routes of the driver protocol.

    Args:
        answer_within: Seconds after which a running statement gets an "in progress" response.
        clock: Returns seconds since the Unix epoch.
    """

    def __init__(
        self,
        engine: Engine,
        sessions: SessionStore,
        storage: ResultStorage,
        *,
        clock: Callable[[], float],
        answer_within: float,
    ) -> None:
        self._engine = engine
        self._sessions = sessions
        self._storage = storage
        self._clock = clock
        self._answer_within = answer_within

    def routes(self) -> list[web.RouteDef]:
        return [
            web.post("/session/v1/login-request", self._login),
            web.post("/session/token-request", self._renew),
            web.post("/session/heartbeat", self._with_session(self._heartbeat)),
            web.post("/session", self._with_session(self._close)),
            web.post("/queries/v1/query-request", self._with_session(self._query)),
            web.post("/queries/v1/abort-request", self._with_session(self._abort_request)),
            web.post("/queries/{query}/abort-request", self._with_session(self._abort_query)),
            web.get("/queries/{query}/result", self._with_session(self._result)),
            web.get("/monitoring/queries/{query}", self._with_session(self._monitor)),
            web.get("/monitoring/queries//{query}", self._with_session(self._monitor)),
            web.post("/telemetry/send", self._telemetry),
        ]

    # --- Sessions ---

    async def _login(self, request: web.Request) -> web.Response:
        try:
            payload = await read_payload(request, LoginPayload)
        except SqlError as error:
            return _error_response(error)
        login = LoginAttempt.parse(payload.data, request.query, request.remote or "")
        account = self._account(login.account)
        if account is None:
            # In Snowflake, the front end rejects an unknown account before the request reaches the service.
            raise web.HTTPForbidden
        name = account.identity.name
        await self._engine.faults.wait_until_thawed(name)
        changes: list[RecordChange] = []
        try:
            await self._inject_login_fault(
                request, FaultSubject(f"LOGIN {login.login_name}", name, login.login_name, login.role)
            )
            with account.catalog.transaction() as changes:
                session = self._open_session(login, account)
        except SqlError as error:
            self._engine.record_login(name, login.login_name, None, to_login_error(error), changes)
            return _error_response(error)
        hosts = {"SNOWFLAKE_DEPLOYMENT": request.url.host or "", "STAGE": self._storage.host(request)}
        session.endpoints = tuple((type_, host, request.url.port or 0) for type_, host in hosts.items())
        self._engine.record_login(name, login.login_name, session, None, changes)
        return _json_response({**_OK, "data": self._login_data(session, self._sessions.open(session))})

    def _account(self, name: str) -> EmulatedAccount | None:
        return next((account for account in self._engine.accounts.values() if account.has_name(name)), None)

    def _open_session(self, login: LoginAttempt, account: EmulatedAccount) -> Session:
        account.catalog.expire_grants(self._engine.now())
        login = account.authenticator.with_actual_method(login)
        proof = account.authenticator.authenticate(login, self._clock())
        session = open_session(login, account, proof, self._sessions.next_id())
        set_current_objects(login, self._engine.context(session))
        return session

    async def _inject_login_fault(self, request: web.Request, subject: FaultSubject) -> None:
        """Apply a matching fault to a login, if there is one."""
        fault = self._engine.faults.take(subject, "error", "delay", "hang", "drop-before", "drop-after", "http")
        if fault is None:
            return
        if fault.action in {"error", "delay", "hang"}:
            await fault.trigger()
        else:
            raise _fault_exception(request, fault)

    def _login_data(self, session: Session, tokens: TokenPair) -> dict[str, Any]:
        parameters = {name: PARAMETERS[name].default for name in _LOGIN_PARAMETERS} | session.parameters
        return {
            "token": tokens.token,
            "masterToken": tokens.master,
            "validityInSeconds": int(self._sessions.validity),
            "masterValidityInSeconds": int(self._sessions.master_validity),
            "sessionId": session.id,
            "parameters": [{"name": name, "value": value} for name, value in parameters.items()],
            "sessionInfo": _current_names(self._engine.context(session)),
        }

    async def _renew(self, request: web.Request) -> web.Response:
        try:
            tokens = self._sessions.renew(_session_token(request))
        except LoginError as error:
            return _error_response(error)
        await self._engine.faults.wait_until_thawed(tokens.session.account)
        data = {
            "sessionToken": tokens.token,
            "validityInSecondsST": int(self._sessions.validity),
            "masterToken": tokens.master,
            "validityInSecondsMT": int(self._sessions.master_validity),
            "sessionId": tokens.session.id,
        }
        return _json_response({**_OK, "data": data})

    async def _close(self, request: web.Request, session: Session) -> web.Response:
        if request.query.get("delete") != "true":
            raise web.HTTPBadRequest
        self._sessions.end(session)
        self._engine.close_session(session)
        return _json_response(_OK)

    async def _heartbeat(self, _request: web.Request, _session: Session) -> web.Response:
        return _json_response(_OK)

    async def _telemetry(self, _request: web.Request) -> web.Response:
        return _json_response(_OK)

    def _with_session(self, handler: _Handler) -> Callable[[web.Request], Awaitable[web.Response]]:
        """Wrap a handler so that it requires a valid session token."""

        async def handle(request: web.Request) -> web.Response:
            try:
                token = _session_token(request)
                await self._engine.faults.wait_until_thawed(self._sessions.session(token).account)
                # Look up the session again, because it may have ended while the account was frozen.
                return await handler(request, self._sessions.session(token))
            except SqlError as error:
                return _error_response(error)

        return handle

    # --- Queries ---

    async def _query(self, request: web.Request, session: Session) -> web.Response:
        payload = await read_payload(request, QueryPayload)
        self._engine.accounts[session.account].authenticator.check_session(session)
        subject = self._engine.fault_subject(session, payload.sql_text)
        self._inject_request_fault(request, session, subject)
        drop_during = self._engine.faults.take(subject, "drop-during")
        drop_after = self._engine.faults.take(subject, "drop-after")
        query = self._engine.submit(
            session,
            QueryRequest(
                payload.sql_text,
                request.query.get("requestId", ""),
                parameters=parse_session_parameters(payload.parameters or {}),
                asynchronous=payload.async_exec,
                describe_only=payload.describe_only,
                error=errors.unsupported("BIND VARIABLES") if payload.bindings else None,
                delay=0 if drop_during is None else drop_during.next_delay(),
            ),
        )
        if drop_during is not None:
            raise _drop_connection(request)
        if query.request.asynchronous and drop_after is None:
            return _in_progress_response(query, IN_PROGRESS_ASYNC)
        response = await self._query_response(request, query)
        if drop_after is not None:
            raise _drop_connection(request)
        return response

    def _inject_request_fault(self, request: web.Request, session: Session, subject: FaultSubject) -> None:
        """Apply a matching fault that takes effect before the statement is submitted.

        Raises:
            SqlError: The fault expired the token or ended the session.
            HTTPException: The fault replaces the response or closes the connection.
        """
        fault = self._engine.faults.take(subject, "drop-before", "http", "expire-token", "lose-session")
        if fault is None:
            return
        match fault.action:
            case "expire-token":
                self._sessions.expire(session)
                raise errors.session_expired()
            case "lose-session":
                self._sessions.end(session)
                raise errors.session_lost()
            case _:
                raise _fault_exception(request, fault)

    async def _query_response(self, request: web.Request, query: Query) -> web.Response:
        """Return the query's result or error, or an "in progress" response."""
        if query.task is not None and not query.done:
            await self._wait_for_query(query, query.task)
        if query.error is not None:
            return _query_error_response(query, query.error)
        if query.result is None:
            return _in_progress_response(query, IN_PROGRESS)
        return _json_response({**_OK, "data": self._result_data(request, query)})

    async def _wait_for_query(self, query: Query, task: "asyncio.Task[None]") -> None:
        """Wait for a query. It does not count as detached while a request is waiting."""
        query.waiters += 1
        try:
            await asyncio.wait({task}, timeout=self._answer_within)
        finally:
            query.waiters -= 1
            query.session.active_at = self._clock()

    def _result_data(self, request: web.Request, query: Query) -> dict[str, Any]:
        assert query.result is not None  # noqa: S101 - checked by the caller
        current_names = _current_names(self._engine.context(query.session))
        final_names = {f"final{name[0].upper()}{name[1:]}": value for name, value in current_names.items()}
        children = {
            "resultIds": ",".join(child.id for child in query.children),
            "resultTypes": ",".join(str(_statement_type(child)) for child in query.children),
        }
        return {
            "parameters": [],
            "rowtype": query.result.rowtype(),
            **self._storage.split(request, query.result),
            "total": len(query.result.rows),
            "queryId": query.id,
            "statementTypeId": _statement_type(query),
            "queryResultFormat": "json",
            **final_names,
            **(children if query.children else {}),
        }

    async def _result(self, request: web.Request, session: Session) -> web.Response:
        return await self._query_response(request, self._engine.queries.get(session, request.match_info["query"]))

    async def _monitor(self, request: web.Request, session: Session) -> web.Response:
        query = self._engine.queries.get(session, request.match_info["query"])
        status = "FAILED_WITH_ERROR" if query.error else "SUCCESS" if query.done else "RUNNING"
        details = {"errorCode": query.error.code, "errorMessage": query.error.message} if query.error else {}
        summary = {"id": query.id, "status": status, "sqlText": redact(query.request.text), **details}
        return _json_response({**_OK, "data": {"queries": [summary]}})

    async def _abort_request(self, request: web.Request, session: Session) -> web.Response:
        payload = await read_payload(request, AbortPayload)
        return self._abort(self._engine.queries.find_by_request(session, payload.request_id))

    async def _abort_query(self, request: web.Request, session: Session) -> web.Response:
        return self._abort(self._engine.queries.get(session, request.match_info["query"]))

    def _abort(self, query: Query | None) -> web.Response:
        if query is None or query.done:
            return _error_response(errors.not_executing())
        query.cancel()
        return _json_response(_OK)


def _session_token(request: web.Request) -> str:
    """Return the token from the `Authorization: Snowflake Token="..."` header."""
    scheme, _, token = request.headers.get("Authorization", "").partition("=")
    return token.strip('"') if scheme == "Snowflake Token" else ""


def _current_names(context: Context) -> dict[str, str | None]:
    """Return the names of the session's current objects, keyed by their protocol field names."""
    return {f"{kind.lower()}Name": context.current_name(kind) for kind in CURRENT_ATTRIBUTES}


def _statement_type(query: Query) -> int:
    form = query.form or StatementForm("")
    if (form.verb, form.kind) == ("ALTER", "SESSION"):
        return _ALTER_SESSION_TYPE
    return _STATEMENT_TYPES.get(form.verb, _DDL_TYPE)


def _query_error_response(query: Query, error: SqlError) -> web.Response:
    data = {
        "internalError": False,
        "unredactedFromSecureObject": False,
        "errorCode": error.code,
        "age": 0,
        "sqlState": error.sqlstate,
        "queryId": query.id,
        "line": error.line,
        "pos": error.position,
        "type": "COMPILATION" if error.message.startswith(errors.COMPILATION) else "EXECUTION",
    }
    return _error_response(error, data)


def _in_progress_response(query: Query, code: str) -> web.Response:
    data = {"queryId": query.id, "getResultUrl": f"/queries/{query.id}/result", "queryAbortsAfterSecs": 300}
    return _json_response({"data": data, "code": code, "message": "Query execution in progress.", "success": True})


def _fault_exception(request: web.Request, fault: Fault) -> Exception:
    """Return the exception that replaces the response: an HTTP error status, or a closed connection."""
    if fault.action != "http":
        return _drop_connection(request)
    headers = {} if fault.retry_after is None else {"Retry-After": str(fault.retry_after)}
    return _STATUSES[fault.status](headers=headers)


def _drop_connection(request: web.Request) -> Exception:
    """Abort the request's connection. The returned exception only ends the handler and never reaches the client."""
    if request.transport is not None:
        request.transport.abort()
    return web.HTTPServiceUnavailable()
