# Three nodes of one database: "In containers" in docs/start/setup.md.
x-node: &node
  image: pg_converge
  build:
    context: ../..
    dockerfile: examples/compose/Containerfile
  secrets: [users]
  shm_size: 256m
  restart: unless-stopped

services:
  paris:
    <<: *node
    environment: {NODE: paris, NODES: paris london tokyo}
    ports: ["127.0.0.1:5001:5432"]
    volumes: ["paris:/var/lib/postgresql"]
  london:
    <<: *node
    environment: {NODE: london, NODES: paris london tokyo}
    ports: ["127.0.0.1:5002:5432"]
    volumes: ["london:/var/lib/postgresql"]
  tokyo:
    <<: *node
    environment: {NODE: tokyo, NODES: paris london tokyo}
    ports: ["127.0.0.1:5003:5432"]
    volumes: ["tokyo:/var/lib/postgresql"]

volumes: {paris: {}, london: {}, tokyo: {}}

secrets:
  users:
    file: ./users
