# Checks the whole account against rules.yaml each night, finds access that was granted by hand, and can keep a snapshot
# of who had access. To set it up:
#
# 1. Replace OWNER and COMMIT with those of the Freehold release that you run, and set your account below.
# 2. Create the service user FREEHOLD_REPORT with a key pair. As ACCOUNTADMIN, run the SQL that these commands print.
#    The second needs Enterprise Edition. Without it, the use of access is not known.
#      freehold role-script --report --user FREEHOLD_REPORT --warehouse REPORTING
#      freehold role-script --report --usage
#    If a network policy applies to that user, it must admit the addresses of the runners.
# 3. Create the environment `report` in this repository, and allow only the default branch to use it.
#    Store the private key as its secret SNOWFLAKE_REPORT_PRIVATE_KEY.
# 4. Decide whether to upload the snapshot and nightly.json. ALL WHO CAN READ THIS REPOSITORY CAN DOWNLOAD THEM, and all
#    members of an enterprise can read an internal one. The snapshot has each user's email address and access, and shows
#    who has a password without MFA. Both files show which schemas each person has used.
#    To upload them, set the repository's variable FREEHOLD_UPLOAD to `true`. A public repository never uploads them.
#    In Settings > Actions > General, raise the retention of artifacts to 400 days. By default, GitHub keeps them for 90.
# 5. Start this workflow by hand. Once it works, set the repository's variable FREEHOLD_NIGHTLY to `true`.
#    Until then, the nightly run is skipped.
#
# The command's output names users and their access, so it is uploaded with the snapshot and never reaches the log.
# Without the upload, run the command yourself to see which rule is broken.
#
# The plan of a pull request reads nightly.json, to follow views and to show the use of the access that it removes.
# It finds this workflow by the name of its file, and the artifact by the name of its account.
#
# Each account of platform.yaml needs a line in the matrix, and its own user and environment as in steps 2 and 3.
name: rules
on:
  schedule: [{cron: "17 3 * * *"}]
  workflow_dispatch:
permissions: {contents: read}
jobs:
  rules:
    if: vars.FREEHOLD_NIGHTLY == 'true' || github.event_name == 'workflow_dispatch'
    strategy:
      fail-fast: false
      matrix:
        include:
          - {account: MYORG-MYACCOUNT, environment: report, warehouse: REPORTING}
    runs-on: ubuntu-24.04
    environment: ${{ matrix.environment }}
    env:
      MAY_UPLOAD: >-
        ${{ vars.FREEHOLD_UPLOAD == 'true'
        && (github.event.repository.visibility == 'private' || github.event.repository.visibility == 'internal') }}
    steps:
      - uses: actions/checkout@v7
        with: {persist-credentials: false}
      - uses: actions/checkout@v7
        with: {repository: OWNER/freehold, ref: COMMIT, path: .freehold, persist-credentials: false}
      - name: Install Freehold
        run: sh .freehold/actions/plan/install.sh "$RUNNER_TEMP/freehold"
      - name: Check the rules # exit code 3 means that a rule is broken
        run: |
          mkdir "$RUNNER_TEMP/report"
          "$RUNNER_TEMP/freehold/bin/freehold" report --account "$SNOWFLAKE_ACCOUNT" --rules rules.yaml \
            --usage --nightly-out "$RUNNER_TEMP/nightly.json" \
            --output json --out "$RUNNER_TEMP/report/snapshot.json" > "$RUNNER_TEMP/report/output.txt" 2>&1
        env:
          SNOWFLAKE_ACCOUNT: ${{ matrix.account }}
          SNOWFLAKE_USER: FREEHOLD_REPORT
          SNOWFLAKE_ROLE: FREEHOLD_REPORT
          SNOWFLAKE_WAREHOUSE: ${{ matrix.warehouse }}
          SNOWFLAKE_PRIVATE_KEY_RAW: ${{ secrets.SNOWFLAKE_REPORT_PRIVATE_KEY }}
      - name: Keep the snapshot # also if a rule is broken
        if: ${{ !cancelled() && env.MAY_UPLOAD == 'true' }}
        uses: actions/upload-artifact@v7
        with: {name: "report-${{ matrix.account }}", path: "${{ runner.temp }}/report", retention-days: 400}
      - name: Keep the file for plans
        if: ${{ !cancelled() && env.MAY_UPLOAD == 'true' }}
        uses: actions/upload-artifact@v7
        with:
          name: freehold-nightly-${{ matrix.account }}
          path: ${{ runner.temp }}/nightly.json
          retention-days: 7
          if-no-files-found: ignore
