from freehold.postgres import wanted
from freehold.postgres.objects import CNPG_CLUSTERS
from freehold_controllers.postgres import beside, provisioner, requests, superuser
from freehold_controllers.postgres.adapter import Provisioner
from freehold_controllers.postgres.databases import sweeping, tenants

CLOUDNATIVEPG = Provisioner(
    name="CloudNativePG",
    resource_type=CNPG_CLUSTERS,
    children=wanted.optional_children,
    steps={
        superuser.SECRETS_READY: superuser.reconcile_superuser_secret,
        provisioner.OBJECT_STORE_READY: beside.reconcile_object_store,
        provisioner.PROVISIONED: provisioner.reconcile_cnpg_cluster,
        provisioner.PARAMETERS_APPLIED: provisioner.apply_parameters,
        beside.POOLER_READY: beside.reconcile_poolers,
        beside.BACKUP_READY: beside.reconcile_backups,
        beside.CONFIG_MAPS_READY: beside.reconcile_config_map,
        sweeping.CREDENTIALS_SWEPT: sweeping.sweep_credentials,
        requests.REQUESTS_DONE: requests.handle_operations,
    },
    observe=provisioner.observe_cnpg_cluster,
    reconcile_databases=tenants.reconcile_databases,
)
