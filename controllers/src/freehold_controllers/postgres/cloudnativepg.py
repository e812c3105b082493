from freehold.postgres import wanted
from freehold.postgres.objects import CNPG_CLUSTERS
from freehold_controllers.postgres import beside, provisioner, requests, superuser
from freehold_controllers.postgres.adapter import Provisioner
from freehold_controllers.postgres.databases import sweeping, tenants

CLOUDNATIVEPG = Provisioner(
    name="CloudNativePG",
    path=CNPG_CLUSTERS,
    parts=wanted.parts,
    steps={
        superuser.SECRETS_READY: superuser.step,
        provisioner.OBJECT_STORE: beside.object_store,
        provisioner.PROVISIONED: provisioner.step,
        provisioner.PARAMETERS: provisioner.apply_parameters,
        beside.POOLER: beside.pool,
        beside.BACKUP: beside.back_up,
        beside.CONFIG_MAP: beside.connect,
        sweeping.SWEPT: sweeping.step,
        requests.REQUESTS: requests.step,
    },
    observe=provisioner.observe,
    databases=tenants.serve,
)
