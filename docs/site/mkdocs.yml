# The manual as a website. scripts/site.sh builds it, from the pages that scripts/manual.sh has laid out.
site_name: pogod
site_description: A durable job queue for PHP that needs no other server
docs_dir: pages
use_directory_urls: false # so that it opens from a disk too

theme:
  name: material
  custom_dir: theme
  font: false # the theme's fonts are on another host
  icon:
    logo: material/tray-full
  favicon: icon.svg
  palette:
    - { media: "(prefers-color-scheme: light)", scheme: default, primary: indigo }
    - { media: "(prefers-color-scheme: dark)", scheme: slate, primary: indigo }
  features: [navigation.tabs, navigation.sections, navigation.footer, content.code.copy]
extra_css: [manual.css]
extra: { homepage: docs/index.html }

markdown_extensions:
  - pymdownx.highlight: { extend_pygments_lang: [{ name: php, lang: php, options: { startinline: true } }] }
  - pymdownx.magiclink
  - pymdownx.superfences
  - toc: { permalink: true, toc_depth: 3, slugify: !!python/object/apply:pymdownx.slugs.slugify { kwds: { case: lower } } }

plugins:
  - search: { separator: '[\s\-:]+' }

# docs/README.md lists the same pages in the same order.
nav:
  - Index:
      - The manual: docs/README.md
      - What is pogod?: about.md
  - Laravel:
      - First job: docs/laravel.md
      - Jobs and workers: docs/laravel-queues.md
      - Steps: docs/laravel-steps.md
      - A whole export: docs/export.md
      - Remote workers: docs/laravel-remote.md
      - From Horizon to three nodes: docs/horizon-to-cluster.md
      - Sail, Herd, WSL and Forge: docs/environments.md
      - Moving to pogod, and back: docs/moving.md
      - Checking a server: docs/checking.md
      - Coming from Horizon: docs/from-horizon.md
  - Symfony:
      - First message: docs/symfony.md
      - Steps: docs/symfony-steps.md
      - The Scheduler: docs/symfony-scheduler.md
      - Remote workers: docs/symfony-remote.md
  - Other PHP:
      - First job: docs/getting-started.md
      - Workers: docs/php-api.md
      - Reaching a node: docs/php-client.md
      - Coming from Pogo: docs/from-pogo.md
      - Other languages: docs/other-languages.md
  - Features:
      - Options of a job: docs/queue.md
      - A job's life: docs/job-life.md
      - Steps: docs/steps.md
      - Progress and results: docs/progress.md
      - The outbox: docs/outbox.md
      - Remote workers: docs/remote-workers.md
      - Schedules: docs/scheduler.md
      - Scheduled tasks: docs/scheduled-tasks.md
      - Locks and counters: docs/locks.md
      - WebSockets: docs/websocket.md
      - Testing: docs/testing.md
      - Monitors and debuggers: docs/monitors.md
  - Running it:
      - Setting up:
          - Installing: docs/install.md
          - Containers: docs/container.md
          - Configuration: docs/configuration.md
          - Memory: docs/memory.md
          - Deploying: docs/deployments.md
          - Daemons: docs/daemons.md
          - Several applications: docs/several-applications.md
          - Three nodes: docs/cluster.md
          - Scaling: docs/scaling.md
          - Checklist for production: docs/production.md
          - Security: SECURITY.md
      - Day to day:
          - Operating a node: docs/operations.md
          - The dashboard: docs/dashboard.md
          - Finding and retrying jobs: docs/finding-jobs.md
          - A job has gone wild: docs/wild-job.md
          - Completed jobs: docs/completed-jobs.md
          - Notices: docs/notices.md
          - Backups: docs/backups.md
          - Upgrading: docs/upgrading.md
          - Troubleshooting: docs/troubleshooting.md
          - Recovery: docs/recovery.md
      - Serving pages:
          - The web server: docs/web.md
          - HTTPS: docs/https.md
          - Worker mode: docs/worker-mode.md
          - Rules: docs/rules.md
          - Guards: docs/guards.md
          - Recipes: docs/recipes.md
          - Failed and slow pages: docs/pages.md
          - PHP processes: docs/php.md
  - Reference:
      - Promises: docs/reliability.md
      - What was tested: docs/tested.md
      - Codes: docs/codes.md
      - Steps, signals and children: docs/details/steps.md
      - Steps in Laravel and Symfony: docs/details/framework-steps.md
      - Limits in Laravel and Symfony: docs/details/frameworks.md
      - The outbox: docs/details/outbox.md
      - Settings of the PHP packages: docs/details/php-settings.md
      - Remote workers and their supervisor: docs/details/remote-workers.md
      - What comes along from the former queue: docs/details/former-queue.md
      - Differences from Pogo: docs/details/pogo.md
      - Differences from Reverb: docs/details/reverb.md
      - Nodes and clusters: docs/details/nodes.md
      - Installing and running a server: docs/details/servers.md
      - The web server: docs/details/web.md
      - Feature levels and upgrades: docs/details/upgrades.md
      - Upgrading from 0.6: docs/details/upgrading-from-0.6.md
      - Earlier releases: docs/details/earlier-releases.md
      - Queues, schedules and sockets: docs/details/features.md
      - Other limits: docs/details/limits.md
      - Configuration keys: docs/reference/configuration.md
      - Commands: docs/reference/commands.md
      - PHP functions and classes: docs/reference/php.md
      - The Laravel package: docs/reference/laravel.md
      - The Symfony bundle: docs/reference/symfony.md
      - HTTP API: docs/reference/api.md
      - Metrics: docs/reference/metrics.md
      - Benchmarks: docs/benchmarks.md
      - Large loads: docs/large-loads.md
      - Release notes: docs/release-notes.md
      - Upgrading from 0.1: docs/upgrading-from-0.1.md
  - Internals:
      - Architecture: docs/architecture.md
      - Paths through the code: docs/code-paths.md
      - Contributing: CONTRIBUTING.md
