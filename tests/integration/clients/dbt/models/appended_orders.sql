{{ config(materialized='incremental') }}
select id, placed_on from {{ ref('orders') }}
