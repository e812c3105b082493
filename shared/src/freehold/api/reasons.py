"""Reasons used in conditions and Events, and their retry categories."""

from __future__ import annotations

from enum import StrEnum


class Reason(StrEnum):
    """Stable, machine-readable reason of a condition or Event. Member docstrings generate the reference page."""

    AVAILABLE = "Available"
    """The object matches the spec, the ProviderConfig can log in, or all references are resolved."""
    RECONCILE_SUCCESS = "ReconcileSuccess"
    """The last reconcile succeeded."""
    CREATED = "Created"
    """The object was created."""
    RENAMED = "Renamed"
    """The object was renamed."""
    RENAMED_EXTERNALLY = "RenamedExternally"
    """An object was renamed, moved or swapped outside Freehold. Remedy: Rename it back, or change the spec to its new
    name. After an intended swap, a grant needs no change."""
    RENAMING = "Renaming"
    """The object, its container or an object that the spec names is being renamed. Remedy: Wait. If it lasts, check the
    resource of the renamed object."""
    DELETING = "Deleting"
    """A DROP is pending, another deletion goes first, or an earlier statement may still be running. Remedy: Wait about
    a minute, or check the resource that the message names.
    """
    IN_PROGRESS = "InProgress"
    """Long work, such as a grant on thousands of objects, runs in slices. The message shows the progress. Remedy: Wait.
    """
    FUTURE_GRANTS_PENDING = "FutureGrantsPending"
    """A future grant on a schema waits until each RoleAccess with future grants on the database has made them on that
    schema too. Remedy: Wait. If it lasts, check that those resources are reconciled."""
    PRIVILEGE_NOT_REVOKED = "PrivilegeNotRevoked"
    """A privilege must be revoked, and is not revoked yet. Remedy: Fix the cause in the message. If it names another
    entry, check why that one is not applied."""
    GRACE_PERIOD = "GracePeriod"
    """An object or grant is about to be removed, unless another resource takes it over first. Remedy: Wait until the
    time in the message. The ProviderConfig's `deletion.gracePeriod` sets the usual wait."""
    ADOPTED = "Adopted"
    """An existing object was adopted."""
    UPDATED = "Updated"
    """The object was altered to match the spec."""
    DROPPED = "Dropped"
    """The object was dropped."""
    GRANTED = "Granted"
    """The grants of new entries of a RoleAccess were made, and observed to be in effect."""
    REVOKED = "Revoked"
    """Grants were revoked, and observed to be gone. The message says if any may be left."""
    RELEASED = "Released"
    """The object was kept in Snowflake and is no longer managed by Freehold, or a removed grant needed no REVOKE. The
    message says if it could not be verified that the grant is gone."""
    CLAIM_TRANSFERRED = "ClaimTransferred"
    """The object is now owned by another resource. No statement was sent."""
    DRIFT_DETECTED = "DriftDetected"
    """The object was changed outside Freehold. The change is a lock-out, `driftPolicy` is `detect-only`, or Freehold
    cannot revert it. Remedy: Revert it manually, or update the manifest."""
    LOCKOUT_KEPT = "LockoutKept"
    """A change of the spec waits, because its statement would undo a lock-out, such as a blocked address. Remedy:
    If the lock-out is intended, change the manifest to match. Otherwise undo it in Snowflake, or set
    `freehold.dev/confirm` to the token in the message.
    """
    CHANGED_EXTERNALLY = "ChangedExternally"
    """A value such as a key or an attached policy was changed outside Freehold, and may protect less. It cannot be
    reverted safely, for example because the old key may have leaked.
    Remedy: Put a new value in the manifest. Or review the change, and set
    `freehold.dev/confirm` to the token in the message to put the manifest's value back.
    """
    DRIFT_CORRECTED = "DriftCorrected"
    """A change made outside Freehold was reverted. The message shows both values."""
    NOT_CONVERGING = "NotConverging"
    """A field still differs after three updates. Remedy: Find what else changes the object, or use the value that
    Snowflake stores."""
    OUTCOME_UNKNOWN = "OutcomeUnknown"
    """The response to a SQLStatement was lost, and it is not safe to send it again. Remedy: Check the query history,
    then set the annotation given in the message."""
    OBSERVE_ONLY = "ObserveOnly"
    """The object of an observe-only resource is missing or not visible. Remedy: Create the object, or grant the role
    a privilege on it."""
    RECONCILE_PAUSED = "ReconcilePaused"
    """`spec.paused` of the resource or of its ProviderConfig is true. Nothing is revoked or disabled meanwhile. Remedy:
    Run `freehold resume`, or set `spec.paused` to false."""
    IN_USE = "InUse"
    """Resources still use a ProviderConfig that is being deleted. Remedy: To keep it, run the command in the message.
    Otherwise point them to another ProviderConfig. Deleting them can drop their objects."""
    TERMINATING = "Terminating"
    """A ProviderConfig or its Secret is being deleted, and works as long as its finalizer keeps it. Remedy: To undo the
    deletion, run the command in the message."""
    FUTURE_GRANT_OVERRIDDEN = "FutureGrantOverridden"
    """Some schemas have their own future grants on this object type, which override the database's. Remedy: Add the
    same future grant to the schemas named in the message."""
    GRANTED_AT_RESYNC = "GrantedAtResync"
    """A RoleAccess makes no future grant in a database or schema, so new objects there are granted at the next resync.
    Those of other roles are not granted without MANAGE GRANTS. Remedy: If access to new objects must not wait, as
    after each run of dbt, follow the message. Otherwise, do nothing."""
    NO_MATCH = "NoMatch"
    """A name in `except` of a RoleAccess matches no object. For a pattern, that is a notice. For an exact name, the
    entry grants on no new name. If its object was dropped, that is a notice until a new name matches. Remedy: Correct
    or remove the name. If the object need not exist, write a pattern."""
    MEMBER_NOT_FOUND = "MemberNotFound"
    """A user or role in `members` of a RoleAccess does not exist. It gets the role if it is created. Remedy: Wait if
    the member is being created. Otherwise remove it, or correct its name."""
    OBJECT_NOT_FOUND = "ObjectNotFound"
    """An object or grantee that a grant names was dropped. The grants are made again if its owner creates it again.
    Remedy: If it will not return, remove it from the spec, or delete the resource."""
    NOT_DECLARED = "NotDeclared"
    """The role, share or service user has grants that no resource declares. Remedy: Declare them, revoke them, or
    change `spec.undeclared` of the role. In a repository with a platform file, `freehold import --role NAME` declares
    those of a role."""
    SETTING_NOT_DECLARED = "SettingNotDeclared"
    """A field that the manifest does not set gives more access or protects less than its default, or an undeclared
    policy overrides a declared one. Remedy: Find out who changed it. Declare the value that you want, or unset it in
    Snowflake and run `freehold reconcile`."""
    OWNER_NOT_DECLARED = "OwnerNotDeclared"
    """The ownership of the object has moved to another role outside Freehold. Remedy: Find out who transferred it.
    Transfer it back, or declare it with a GrantOwnership."""
    CREDENTIAL_NOT_DECLARED = "CredentialNotDeclared"
    """The service user has a password, key, token or workload identity that no resource declares. Remedy: Find out who
    added it. Declare it, name it in `externalCredentials`, or remove it with the statement in the message."""
    CREDENTIALS_NOT_LISTED = "CredentialsNotListed"
    """A listing of the service user's credentials failed, so an undeclared one may go unnoticed. Remedy: Check that the
    role owns the user, and run `freehold reconcile`."""
    GRANTS_IN_CLONES = "GrantsInClones"
    """The role has grants inside managed clones, which no resource declares. Remedy: None. They end when the clone is
    dropped."""
    LISTING_INCOMPLETE = "ListingIncomplete"
    """SHOW COLUMNS or a listing of keys failed for a schema or reached 10,000 rows, so each resync reads its tables one
    by one. Or SHOW GRANTS is cut, times out or is refused for a grantee, so its grants are read by object. Remedy:
    Split the schema or the role. Or increase resyncInterval for a schema, and grantResyncInterval for a role.
    """
    DANGLING_REFERENCE = "DanglingReference"
    """A dropped sequence is still the default of Table columns, so inserts that use the default fail. Remedy: Set
    another sequence on those columns.
    """
    OWNERSHIP_NOT_VERIFIED = "OwnershipNotVerified"
    """The role does not own the adopted object, so `spec.access` has no effect. Remedy: Use a role that owns it, or
    that inherits its owner.
    """
    OWNER_MISMATCH = "OwnerMismatch"
    """A GrantOwnership transfers an object to a role other than the `useRole` of the resource that manages it. Remedy:
    Use the same role in both, or grant the new owner to that role.
    """
    SECRET_NOT_PROTECTED = "SecretNotProtected"  # noqa: S105  # not a secret
    """The ProviderConfig's Secret is not protected from deletion. Remedy: Create the RoleBinding given in the
    message."""

    DEPENDENCY_NOT_READY = "DependencyNotReady"
    """The ProviderConfig, a referenced resource, or the parent database or schema is missing or unusable. Remedy:
    Create or fix the dependency named in the message. One that stays missing makes the resource `Stalled`."""
    CONFLICT_DETECTED = "ConflictDetected"
    """Another resource owns the object. Remedy: Choose another name, or have the owner transfer it. `freehold whoowns`
    finds the owner.
    """
    TOO_MANY_RELEASED_CLAIMS = "TooManyReleasedClaims"
    """The namespace has reached the limit for Released claims, so it gets no new object or grant. Remedy: Declare the
    retained objects again, drop them, or ask your Freehold administrator to run `freehold claims release`."""
    TOO_MANY_GRANTS = "TooManyGrants"
    """The patterns of a resource match more grants than the limit, so no new one is applied. As a notice, the applied
    ones have grown beyond it. Remedy: Use inherited grants, or split the resource."""
    TRANSFER_PENDING = "TransferPending"
    """The current owner will transfer the object to this resource. Remedy: Delete the current owner. The object is not
    dropped.
    """
    CLONE_REFUSED = "CloneRefused"
    """Another namespace owns the source of a clone, a container of it or an object in it. Remedy: Declare the clone in
    the namespace that owns the source, or clone only a part without objects of other namespaces.
    """
    RESOURCE_ALREADY_EXISTS = "ResourceAlreadyExists"
    """The object, or a grant that an entry selects, exists and no resource manages it. Remedy: To manage an object,
    set `managementPolicies.adoptionPolicy: adopt`. For a grant, follow the message. If you drop or revoke it instead,
    `freehold.dev/reconcile-now` retries at once."""
    OWNED_BY_ANOTHER_ROLE = "OwnedByAnotherRole"
    """The new object is owned by another role, usually because of a future OWNERSHIP grant. Remedy: Use a role
    that inherits the owner, or run the statement in the message."""
    OWNED_BY_ANOTHER_INSTALLATION = "OwnedByAnotherInstallation"
    """The registry has another installation's marker for the object, or one that cannot be read. Remedy: Choose another
    name, or run `freehold claims restore` if this cluster replaces the other one."""
    CLAIM_MISSING = "ClaimMissing"
    """The resource was applied earlier, but its claim is gone. A SQLStatement does not run again, and a deletion
    removes nothing in Snowflake. Remedy: Run `freehold claims restore`. Apply a deleted resource again first."""
    FENCED = "Fenced"
    """Another installation has taken over the account, so this one sends no statements. Remedy: Apply the resource in
    the new cluster. Deleting it here changes nothing in Snowflake."""
    REGISTRY_UNAVAILABLE = "RegistryUnavailable"
    """The registry cannot be used, or two are declared for one account, so no statement is sent. Remedy: Run `freehold
    doctor`."""
    REPLACED = "Replaced"
    """The object was dropped and recreated outside Freehold. Remedy: Set `managementPolicies.replacedPolicy: Follow`
    to manage the new one. For a user or role, delete the resource and apply it with `adoptionPolicy: adopt`."""
    EXTERNAL_OBJECT_MISSING = "ExternalObjectMissing"
    """The object no longer exists. Remedy: UNDROP it if it held data. To create a new one, delete the resource and
    apply it again."""
    NOT_VISIBLE = "NotVisible"
    """Freehold's role cannot see or read the object, which may still exist. Remedy: Grant the role a privilege on
    the object. To finish a deletion without one, set `freehold.dev/abandon-on-delete`."""
    UNUSABLE = "Unusable"
    """The object matches the spec but cannot be used, such as a stale stream. Remedy: Fix the cause, or recreate the
    object as the message describes."""
    STOPPED = "Stopped"
    """The object has stopped by itself, such as a stalled pipe or a task that was suspended after failed runs. Remedy:
    Fix the cause in the message. If the object should not run, suspend or disable it in the spec."""
    VALUE_UNREADABLE = "ValueUnreadable"
    """Snowflake no longer returns a managed value in a recognized form, so drift in it is not detected. Remedy: Check
    the value in Snowflake, and the privileges of the role."""
    RECORD_UNREADABLE = "RecordUnreadable"
    """Freehold cannot read a record that it has stored, so it stops what depends on that, such as the rotation of a
    token. Remedy: Restore the record that the message names, or run the version that has written it."""
    PROTECTION_UNVERIFIED = "ProtectionUnverified"
    """A policy or tag was attached, but Freehold can no longer confirm or restore it, for example on a replaced table.
    Or an account parameter that may protect has another value that is not corrected.
    Remedy: Check whether the object is exposed, and fix the cause in the `Synced` condition."""
    IDENTITY_CHANGED = "IdentityChanged"
    """A name, a reference or the ProviderConfig resolves to a different object than the claimed one, so no statement is
    sent. Remedy: Edit the spec to resolve to the claimed object. For another object, add another resource."""
    IMMUTABLE_FIELD = "ImmutableField"
    """Snowflake cannot alter a changed field. Remedy: Revert it. If the message has a token, you can instead set
    `freehold.dev/confirm` to it to drop and recreate the object."""
    DESTRUCTIVE_CHANGE = "DestructiveChange"
    """The change would lose data. Remedy: Revert it, or confirm it as the message describes, for example with
    `droppedColumns`."""
    CONFIRMATION_REQUIRED = "ConfirmationRequired"
    """The change costs data or money, such as a failover, or a grant names an object that was replaced by one with
    another owner. Remedy: Revert it, or set `freehold.dev/confirm` to the token in the message."""
    VALIDATION_FAILED = "ValidationFailed"
    """The manifest is invalid. Remedy: Correct the field named in the message."""
    DELETE_BLOCKED = "DeleteBlocked"
    """The DROP is blocked, for example by contents or dependents. Remedy: Fix the cause in the message, or set
    `freehold.dev/abandon-on-delete` to keep the object."""
    GRANT_NOT_EXECUTED = "GrantNotExecuted"
    """Snowflake refused to grant one of the privileges, or does not list it. The others are granted. Remedy: Grant
    Freehold's role ownership of the object or the grant option. For a future grant, use a managed access schema."""
    MISSING_PRIVILEGE = "MissingPrivilege"
    """Freehold's role lacks a privilege that a statement needs. Remedy: Grant it to the role. `freehold doctor`
    lists the missing privileges on the account. The statement is retried with backoff."""
    PRIVILEGE_NOT_SUPPORTED = "PrivilegeNotSupported"
    """`allPrivileges` includes privileges that the account does not support. The others are granted. Remedy: None.
    They are tried again every six hours, and when `freehold.dev/reconcile-now` changes."""
    TERMINAL_ERROR = "TerminalError"
    """Snowflake rejected a statement, or Freehold cannot write a Secret or ConfigMap. If another resource may remove
    the cause, a statement is first retried for a minute. Remedy: Fix the cause in the message."""
    RECONCILE_ERROR = "ReconcileError"
    """Snowflake did not respond, or returned an error that may be temporary. Remedy: If it lasts, fix the cause in the
    message."""

    SPEC_NOT_ALLOWED = "SpecNotAllowed"
    """No setting allows the spec as it is written. For example, it touches the registry, or does not name the namespace
    of a grantee. Remedy: Change the field named in the message."""
    NOT_ALLOWED_BY_OWNER = "NotAllowedByOwner"
    """The resource touches an object of another namespace. Remedy: Ask its owner to add your namespace and the verb in
    the message to `spec.access`."""
    NOT_ALLOWED_BY_PROVIDER_CONFIG = "NotAllowedByProviderConfig"
    """The ProviderConfig does not allow the kind, a verb on an object, or an operation such as adoption. Remedy: Ask
    its administrator to add the entry in the message to `allowedKinds`, `allowedObjects` or `allowedOperations`."""
    NAMESPACE_NOT_ALLOWED = "NamespaceNotAllowed"
    """The ProviderConfig does not allow this namespace, or is missing. Remedy: Add it to `allowedNamespaces`."""
    REF_NAMESPACE_NOT_ALLOWED = "RefNamespaceNotAllowed"
    """The ProviderConfig does not allow references to that namespace. Remedy: Add it to `allowedRefNamespaces`."""
    NOT_ALLOWED_BY_INSTALLATION = "NotAllowedByInstallation"
    """The installation does not allow a privileged role such as ACCOUNTADMIN, a host, workload identity, or a registry
    in this namespace. Remedy: Ask your Freehold administrator to extend the chart value named in the message."""

    ACCOUNT_CHANGED = "AccountChanged"
    """The ProviderConfig logs in to another account than the one in `status.account.key`. Remedy: Revert the edit.
    After a failover to a replica, run `freehold claims restore` instead."""
    CIRCUIT_OPEN = "CircuitOpen"
    """Repeated connection or service failures opened the circuit breaker. Remedy: Check the network and Snowflake's
    status. To retry at once, annotate the ProviderConfig's Secret."""
    CREDENTIALS_ERROR = "CredentialsError"
    """The credential is unusable, or Snowflake rejected it. Remedy: Correct the Secret. If you fixed the user in
    Snowflake instead, annotate the Secret to retry at once."""
    INVALID_CONFIG = "InvalidConfig"
    """The ProviderConfig cannot be used. Remedy: Correct the field, Secret or role named in the message."""
    NOT_SUPPORTED = "NotSupported"
    """This release or installation does not support the feature. Remedy: Remove the field, or enable the feature as the
    message describes."""
    PING_FAILED = "PingFailed"
    """The ProviderConfig's host does not respond. Remedy: Check `account`, `host`, DNS, proxies and network
    policies."""
    SECRET_NOT_FOUND = "SecretNotFound"  # noqa: S105  # not a secret
    """The Secret or its key is missing, or Freehold may not read it. Remedy: Create the Secret and the RoleBinding
    `freehold-secrets` in that namespace. In the release namespace, list the Secret in the chart value `secretNames`
    instead."""


RETRYABLE = frozenset(
    {
        Reason.DEPENDENCY_NOT_READY,
        Reason.MISSING_PRIVILEGE,
        Reason.RECONCILE_ERROR,
        Reason.DELETING,
        Reason.RENAMING,
        Reason.GRACE_PERIOD,
        Reason.IN_PROGRESS,
        Reason.PING_FAILED,
        Reason.CIRCUIT_OPEN,
    }
)
"""Reasons that may be temporary and are retried with backoff. All others need a user action, which usually triggers a
watch event, so they are retried rarely.
"""

_MISSING = frozenset(
    {
        Reason.EXTERNAL_OBJECT_MISSING,
        Reason.NOT_VISIBLE,
        Reason.REPLACED,
        Reason.RENAMED_EXTERNALLY,
        Reason.OWNED_BY_ANOTHER_ROLE,
        Reason.OBSERVE_ONLY,
    }
)

_OTHER_INSTALLATION = frozenset({Reason.OWNED_BY_ANOTHER_INSTALLATION, Reason.FENCED})

OBJECT_LOST = (
    _MISSING
    | _OTHER_INSTALLATION
    | {Reason.RESOURCE_ALREADY_EXISTS, Reason.IDENTITY_CHANGED, Reason.PROTECTION_UNVERIFIED}
)
"""Reasons that mean the object is missing or has another owner. They also affect resources that refer to it.

The resource of an object reports ProtectionUnverified only in place of one of the others. ConflictDetected is not
among them, because it may be about one field, such as a policy that another resource attaches. The claim decides then.
"""

NOT_PERMITTED = frozenset(
    {
        Reason.SPEC_NOT_ALLOWED,
        Reason.NOT_ALLOWED_BY_OWNER,
        Reason.NOT_ALLOWED_BY_PROVIDER_CONFIG,
        Reason.NAMESPACE_NOT_ALLOWED,
        Reason.REF_NAMESPACE_NOT_ALLOWED,
        Reason.NOT_ALLOWED_BY_INSTALLATION,
    }
)
"""Reasons that mean the resource is not permitted. They differ by who must act: the author of the manifest, the owner
of an object, the administrator of the ProviderConfig, or that of the installation. The two for namespaces are also
Snowplane's, so they stay separate.
"""

CAUSED_BY_ACCOUNT = (
    _MISSING
    | {Reason.GRANT_NOT_EXECUTED, Reason.RESOURCE_ALREADY_EXISTS, Reason.UNUSABLE, Reason.LOCKOUT_KEPT}
    | {Reason.CLONE_REFUSED, Reason.NO_MATCH, Reason.CHANGED_EXTERNALLY}
)
"""Reasons that end with a change to the objects or the grants in the account."""

POLLED = CAUSED_BY_ACCOUNT | _OTHER_INSTALLATION | {Reason.TOO_MANY_RELEASED_CLAIMS}
"""Reasons whose end no watch event of the resource or its dependencies reports."""

WAITING = frozenset({Reason.RECONCILE_PAUSED, Reason.OBSERVE_ONLY, Reason.TRANSFER_PENDING})
"""Reasons for which no progress is expected, because a user chose so or must act next. They are not failures."""
