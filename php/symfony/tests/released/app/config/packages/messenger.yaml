framework:
    messenger:
        failure_transport: failed
        transports:
            async: {dsn: 'pogod://default', retry_strategy: {max_retries: 0}}
            patient: {dsn: 'pogod://patient', retry_strategy: {max_retries: 1, delay: 3600000}}
            json: {dsn: 'pogod://json', serializer: messenger.transport.symfony_serializer}
            failed: 'pogod://failed'
        routing:
            App\Errand: async

services:
    bus: {alias: messenger.default_bus, public: true}
    outcomes: {alias: App\Outcomes, public: true}
