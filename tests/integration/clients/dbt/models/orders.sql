{{ config(materialized='table') }}
select 1::number as id, cast('Maria' as varchar(40)) as customer, '2026-01-01'::date as placed_on
