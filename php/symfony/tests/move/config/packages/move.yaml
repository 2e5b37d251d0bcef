framework:
    messenger:
        transports:
            old:
                dsn: 'doctrine://plain?queue_name=before'
                retry_strategy: {max_retries: 2, delay: 1000000}
            old_failed: 'doctrine://plain?queue_name=failed'
            other: 'doctrine://plain?queue_name=other'
            sync: 'sync://'

services:
    messenger.transport.doctrine.factory: # DoctrineBundle would register it
        class: Symfony\Component\Messenger\Bridge\Doctrine\Transport\DoctrineTransportFactory
        arguments: ['@doctrine']
        tags: [messenger.transport_factory]
