#!/usr/bin/env bash
# Put micromamba on the PATH of a runner of GitHub Actions.
set -euo pipefail
"$CONDA/bin/conda" create -q -y -p "$RUNNER_TEMP/micromamba" --override-channels -c conda-forge micromamba
sudo ln -s "$RUNNER_TEMP/micromamba/bin/micromamba" /usr/local/bin/
