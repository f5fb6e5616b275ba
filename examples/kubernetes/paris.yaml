# The node "paris" as a cluster of CloudNativePG: see docs/start/kubernetes.md.
apiVersion: postgresql.cnpg.io/v1
kind: Cluster
metadata:
  name: paris
spec:
  instances: 2
  imageName: ghcr.io/cloudnative-pg/postgresql:18-minimal-trixie
  storage:
    size: 10Gi
  bootstrap:
    initdb:
      database: shop
      owner: app
      # Only for this role: the operator's own sessions have to write on every node.
      postInitApplicationSQL:
        - ALTER ROLE app IN DATABASE shop SET converge.require_leader = on
  managed:
    roles:
      - name: replicator
        login: true
        passwordSecret:
          name: replicator
  # The operator writes the password to /controller/external/peers/pgpass on each instance.
  externalClusters:
    - name: peers
      connectionParameters:
        user: replicator
      password:
        name: replicator
        key: password
  postgresql:
    extensions:
      - name: pg-converge
        image:
          reference: registry.example/pg_converge:18-trixie
        ld_library_path: [system]
    shared_preload_libraries: [pg_converge]
    parameters:
      converge.node_name: paris
      converge.auto_join: "on"
      converge.peers: >-
        paris=host=paris-rw dbname=shop user=replicator sslmode=require channel_binding=require
        passfile=/controller/external/peers/pgpass,
        london=host=london-rw dbname=shop user=replicator sslmode=require channel_binding=require
        passfile=/controller/external/peers/pgpass
---
apiVersion: postgresql.cnpg.io/v1
kind: Database
metadata:
  name: paris-shop
spec:
  cluster:
    name: paris
  name: shop
  owner: app
  extensions:
    - name: pg_converge
