pogod:
    job_log: '%env(JOB_LOG)%'

parameters:
    env(JOB_LOG): INFO

framework:
    property_access: true
    serializer: true
    mailer: {dsn: 'null://null', envelope: {sender: shop@example.org}}
    notifier: true
    messenger:
        transports:
            hasty:
                dsn: 'pogod://hasty'
                serializer: messenger.transport.symfony_serializer
                failure_transport: sqlite
                retry_strategy: {max_retries: 0}
            secret: {dsn: 'pogod://secret', serializer: App\SecretSerializer}
            sqlite: 'sqlite://messages'
            sync: 'sync://'
        routing:
            App\Export: async
            Symfony\Component\Mailer\Messenger\SendEmailMessage: [async, secret]

services:
    post: {alias: mailer.mailer, public: true}
    notices: {alias: notifier, public: true}
