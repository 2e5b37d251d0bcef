framework:
    messenger:
        failure_transport: failed
        transports:
            async:
                dsn: 'pogod://default'
                retry_strategy: {max_retries: 2, delay: 20}
            hasty: 'pogod://hasty?redeliver_timeout=1&max_unfinished=2'
            failed: 'pogod://failed'
        routing:
            App\Task: async
            App\Row: async

services:
    bus: {alias: messenger.default_bus, public: true}
    transports: {alias: messenger.receiver_locator, public: true}
