# Three nodes of one database: "In containers" in docs/start/install.md.  The passwords are in .env.
x-variables: &variables
  POSTGRES_DB: shop
  POSTGRES_PASSWORD: ${POSTGRES_PASSWORD:?set it in .env}
  CONVERGE_PEERS: paris london tokyo
  CONVERGE_PASSWORD: ${REPLICATOR_PASSWORD:?set it in .env}
  CONVERGE_OWNER: shop
  CONVERGE_OWNER_PASSWORD: ${SHOP_PASSWORD:?set it in .env}
  CONVERGE_REQUIRE_LEADER: ${REQUIRE_LEADER:-off}
  # The default as of PostgreSQL 18.  Older images would keep their data outside of the volume.
  PGDATA: /var/lib/postgresql/${PG_MAJOR:-18}/docker

x-node: &node
  image: pg_converge:${PG_MAJOR:-18}
  pull_policy: never
  command: [pg_converge_node]
  healthcheck:
    test: [CMD, pg_converge_node, --member]
    interval: 5s
    start_period: 2m
  shm_size: 256m
  restart: unless-stopped

services:
  paris:
    <<: *node
    build:
      context: ../..
      dockerfile: examples/compose/Containerfile
      args:
        PG_MAJOR: ${PG_MAJOR:-18}
    environment: {<<: *variables, CONVERGE_NODE_NAME: paris}
    ports: ["127.0.0.1:5001:5432"]
    volumes: ["paris:/var/lib/postgresql"]
  london:
    <<: *node
    environment: {<<: *variables, CONVERGE_NODE_NAME: london}
    ports: ["127.0.0.1:5002:5432"]
    volumes: ["london:/var/lib/postgresql"]
  tokyo:
    <<: *node
    environment: {<<: *variables, CONVERGE_NODE_NAME: tokyo}
    ports: ["127.0.0.1:5003:5432"]
    volumes: ["tokyo:/var/lib/postgresql"]

volumes: {paris: {}, london: {}, tokyo: {}}
