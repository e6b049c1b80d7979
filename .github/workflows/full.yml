name: Full tier

on:
  schedule:
    - cron: '17 3 * * 0'
  workflow_dispatch:
  workflow_call:

permissions:
  contents: read

jobs:
  full:
    uses: ./.github/workflows/stages.yml
    with:
      stages: install build full
      minutes: 300

  includes:
    uses: ./.github/workflows/stages.yml
    with:
      stages: install build includes
      minutes: 240
