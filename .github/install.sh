#!/usr/bin/env bash
# .github/install.sh VERSION...: install these versions of PostgreSQL on a runner of GitHub, from
# the PostgreSQL project's apt repository, and GCC 16 with micromamba.  Later steps use the first
# version.  What the tests need besides, they install themselves.
set -euo pipefail

apt_get() { sudo DEBIAN_FRONTEND=noninteractive apt-get -q -y -o DPkg::Lock::Timeout=300 -o Acquire::Retries=3 "$@"; }

apt_get update
apt_get install postgresql-common
sudo /usr/share/postgresql-common/pgdg/apt.postgresql.org.sh -y
# The tests start servers of their own.
sudo mkdir -p /etc/postgresql-common/createcluster.d
echo 'create_main_cluster = false' | sudo tee /etc/postgresql-common/createcluster.d/ci.conf
for version in "$@"; do
	apt_get install --no-install-recommends "postgresql-$version" "postgresql-server-dev-$version" libpq-dev
done
sudo env PATH="$PATH" tools/gcc.sh
echo "PG_CONFIG=/usr/lib/postgresql/$1/bin/pg_config" >>"$GITHUB_ENV"
