framework:
    messenger:
        transports:
            redis: '%env(REDIS_DSN)%'
        routing:
            App\Ping: async
