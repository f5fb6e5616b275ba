# "make test" on each version of PostgreSQL, "make lint", and each night the long tier with new seeds.
name: test

on:
  push:
    branches: [main]
  pull_request:
  schedule:
    - cron: '17 2 * * *'
  workflow_dispatch:
    inputs:
      seed:
        description: The seed of the long tier, if not a new one
        type: string

permissions:
  contents: read

# Only a newer push to the same pull request cancels a run.
concurrency:
  group: ${{ github.workflow }}-${{ github.event.pull_request.number || github.run_id }}
  cancel-in-progress: true

jobs:
  short:
    name: make test on PostgreSQL ${{ matrix.version }}
    runs-on: ubuntu-26.04
    timeout-minutes: 90
    strategy:
      fail-fast: false
      matrix:
        version: [15, 16, 17, 18]
    steps:
      - uses: actions/checkout@v5
        with:
          fetch-depth: 0 # the upgrade tests build the commits of earlier releases
          persist-credentials: false
      - uses: mamba-org/setup-micromamba@v2
      - run: .github/install.sh ${{ matrix.version }}
      - run: make test
        timeout-minutes: 75
      - if: failure()
        run: sudo tar -czf logs.tar.gz --ignore-failed-read tmp_check
      - if: failure()
        uses: actions/upload-artifact@v6
        with:
          name: logs-short-${{ matrix.version }}
          path: logs.tar.gz
          retention-days: 14

  lint:
    name: make lint
    runs-on: ubuntu-26.04
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v5
        with:
          fetch-depth: 0
          persist-credentials: false
      - uses: mamba-org/setup-micromamba@v2
      - run: .github/install.sh 15
      - uses: actions/setup-node@v6
        with:
          node-version: 26
      - name: Install the version of perltidy that tools/format_perl.pl asks for
        run: |
          sudo apt-get -q -y install cpanminus
          sudo cpanm --notest Perl::Tidy@20220613
      - run: make lint

  # A job may take six hours, so each level has its own.
  long:
    name: make test-long LEVELS=${{ matrix.level }}
    if: github.event_name == 'schedule' || github.event_name == 'workflow_dispatch'
    runs-on: ubuntu-26.04
    timeout-minutes: 360
    strategy:
      fail-fast: false
      matrix:
        level: [unit, sim, fuzz, regress, isolation, tap, hand, settings, released, judges, worlds, package, torture, assertions, servers, mutants, containers]
    env:
      LEVEL: ${{ matrix.level }}
    steps:
      - uses: actions/checkout@v5
        with:
          fetch-depth: 0
          persist-credentials: false
      - uses: mamba-org/setup-micromamba@v2
      - run: .github/install.sh ${{ matrix.level == 'servers' && '15 16 17 18' || '15' }}
      - uses: actions/setup-node@v6
        with:
          node-version: 26
      - name: Install podman
        if: matrix.level == 'containers'
        run: sudo apt-get -q -y install podman podman-compose runc
      # Levels count upwards from the seed, so those of two runs are far apart.
      - name: Choose the seed
        env:
          CHOSEN: ${{ inputs.seed }}
        run: |
          seed=${CHOSEN:-$((GITHUB_RUN_NUMBER * 10000))}
          [[ $seed =~ ^[0-9]+$ ]] || { echo 'The seed must be a number.'; exit 1; }
          echo "SEED=$seed" >>"$GITHUB_ENV"
          echo "To repeat this job: make test-long LEVELS=$LEVEL SEED=$seed" | tee -a "$GITHUB_STEP_SUMMARY"
      - name: Run the level
        timeout-minutes: 330 # leaves time to keep the logs
        run: |
          if [ "$LEVEL" = torture ] || [ "$LEVEL" = containers ]; then
            # Network namespaces and images need root, and the servers then run as another user.
            chmod o+x "$HOME"
            sudo make test-long LEVELS="$LEVEL" SEED="$SEED" PG_CONFIG="$PG_CONFIG"
          else
            make test-long LEVELS="$LEVEL" ANEW=1
          fi
      # The simulator's level has fixed seeds.
      - name: Simulate new histories
        if: matrix.level == 'sim'
        run: |
          echo "And then: make sim SEED=$SEED" | tee -a "$GITHUB_STEP_SUMMARY"
          make sim
      - if: failure()
        run: sudo tar -czf logs.tar.gz --ignore-failed-read --exclude=node_modules tmp_check*
      - if: failure()
        uses: actions/upload-artifact@v6
        with:
          name: logs-long-${{ matrix.level }}
          path: logs.tar.gz
          retention-days: 14
