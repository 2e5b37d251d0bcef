framework:
    messenger:
        transports:
            async: '%env(MESSENGER_TRANSPORT_DSN)%'
        routing:
            App\Nothing: async

services:
    bus: {alias: messenger.default_bus, public: true}
    transports: {alias: messenger.receiver_locator, public: true}
