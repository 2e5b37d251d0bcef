framework:
    lock: 'pogod://'
    property_access: true
    serializer: true
    messenger:
        default_bus: plain.bus
        buses:
            plain.bus: {middleware: [App\Witness]}
            database.bus: {middleware: [doctrine_transaction]}
        transports:
            async: {retry_strategy: {max_retries: 1, delay: 0}}
            abroad: {dsn: 'pogod://abroad', failure_transport: sqlite, retry_strategy: {max_retries: 0}}
            sqlite: {dsn: 'sqlite://messages', serializer: messenger.transport.symfony_serializer}
            sync: 'sync://'
            memory: 'in-memory://'
        routing:
            App\Fulfil: async
            App\Script: async
            App\Indirect: async

services:
    database: {alias: database.bus, public: true}
    locks: {alias: lock.factory, public: true}
    doctrine_transaction: {class: App\Witness, autoconfigure: false}
