-- Completes the roles that `freehold role-script --tenant` has created. Run as ACCOUNTADMIN.
GRANT IMPORT SHARE ON ACCOUNT TO ROLE FREEHOLD_ANALYTICS;
-- A team's ProviderConfig grants on the objects that the team's own role owns.
GRANT ROLE TEAM_TRANSFORMATION TO ROLE FREEHOLD_TRANSFORMATION;
GRANT ROLE TEAM_ANALYTICS TO ROLE FREEHOLD_ANALYTICS;
-- The platform team tags, masks and shares objects in these teams' databases.
GRANT ROLE FREEHOLD_INGESTION TO ROLE FREEHOLD;
GRANT ROLE FREEHOLD_TRANSFORMATION TO ROLE FREEHOLD;
