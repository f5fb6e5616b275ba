# Three nodes of one database: "In containers" in docs/start/install.md.  The passwords are in .env.
x-image: &image
  image: pg_converge:${PG_MAJOR:-18}
  pull_policy: never

x-node: &node
  <<: *image
  environment:
    POSTGRES_DB: shop
    POSTGRES_PASSWORD: ${POSTGRES_PASSWORD:?set it in .env}
    SHOP_PASSWORD: ${SHOP_PASSWORD:?set it in .env}
    REPLICATOR_PASSWORD: ${REPLICATOR_PASSWORD:?set it in .env}
    # The default as of PostgreSQL 18.  Older images would keep their data outside of the volume.
    PGDATA: /var/lib/postgresql/${PG_MAJOR:-18}/docker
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
    ports: ["127.0.0.1:5001:5432"]
    volumes: ["paris:/var/lib/postgresql", &init "./node.sh:/docker-entrypoint-initdb.d/node.sh:ro,z"]
  london:
    <<: *node
    ports: ["127.0.0.1:5002:5432"]
    volumes: ["london:/var/lib/postgresql", *init]
  tokyo:
    <<: *node
    ports: ["127.0.0.1:5003:5432"]
    volumes: ["tokyo:/var/lib/postgresql", *init]

  # Exits when all nodes are members of the group.
  group:
    <<: *image
    command: [bash, /group.sh, paris, london, tokyo]
    environment:
      PGPASSWORD: ${POSTGRES_PASSWORD:?set it in .env}
    user: postgres
    volumes: ["./group.sh:/group.sh:ro,z"]
    depends_on: [paris, london, tokyo]

volumes: {paris: {}, london: {}, tokyo: {}}
