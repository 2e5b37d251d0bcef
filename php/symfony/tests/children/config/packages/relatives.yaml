framework:
    property_access: true
    serializer: true
    messenger:
        buses:
            plain.bus: {middleware: [App\Parking]}
            sending.bus: {default_middleware: {allow_no_senders: false}}
            bare.bus: {default_middleware: false, middleware: [handle_message]}
        transports:
            async: {retry_strategy: {max_retries: 1, delay: 0}}
            abroad:
                dsn: 'trace(pogod://abroad)'
                failure_transport: sqlite
                retry_strategy: {max_retries: 1, delay: 0}
            sqlite: {dsn: 'sqlite://messages', serializer: messenger.transport.symfony_serializer}
            sync: 'sync://'
        routing:
            App\Code: async
            App\Relative: async
