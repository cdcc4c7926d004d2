packages:
  - packages/*
  - apps/*
  - tools/*
  - e2e
  - examples/*
  - bench
  - site

# The examples name versions, as whoever copies them will: those of this workspace are linked.
linkWorkspacePackages: true

# One version of each package that more than one workspace package uses.
catalog:
  "@nestjs/common": 12.5.1
  "@nestjs/core": 12.5.1
  "@nestjs/platform-express": 12.5.1
  "@nestjs/platform-fastify": 12.5.0
  "@nestjs/testing": 12.1.1 # released on its own rhythm: this is the newest, not 12.5
  "@types/node": 20.19.43
  "@types/supertest": 7.2.1
  drizzle-orm: 0.45.4
  fast-check: 4.10.2
  knex: 3.3.0
  kysely: 0.29.9
  reflect-metadata: 0.2.2
  rolldown: 1.2.19
  rxjs: 7.8.2
  supertest: 7.3.2
  typeorm: 1.1.1
  typescript: 7.0.2
  vite: 8.3.8
  vitest: 4.1.12 # 5 needs Node 22.12
  zod: 4.6.7

# pnpm refuses to install a package that has an install script and no decision here.
allowBuilds:
  pnpm: true
  # Built by whoever wants to measure beside it: see docs/internals/benchmarks.md.
  better-sqlite3: false
  # Jest brings it for its watch mode, which no test uses.
  "@parcel/watcher": false
  # BullMQ brings it; it is there built for most systems, and msgpackr does without it on the others.
  msgpackr-extract: false
  # Its program comes as a package of its own for each platform; the script only starts it faster.
  esbuild: false

# The scripts install explicitly, so that pnpm never does it behind the back of a running command.
verifyDepsBeforeRun: false
