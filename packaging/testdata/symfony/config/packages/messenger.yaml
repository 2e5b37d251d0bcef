framework:
    messenger:
        transports:
            async: 'pogod://default'
        routing:
            stdClass: async
