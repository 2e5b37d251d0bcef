# The services that MonologBundle would make. Debian has no package of that bundle.
services:
    monolog.logger_prototype: {class: Monolog\Logger, abstract: true}
    monolog.logger:
        parent: monolog.logger_prototype
        arguments: [app]
        calls:
            - pushHandler:
                - !service
                    class: Monolog\Handler\StreamHandler
                    arguments: ['php://stderr']
                    calls: [pushProcessor: [!service {class: App\Masking}]]
            - pushHandler: [!service {class: Monolog\Handler\ErrorLogHandler, arguments: [0, error]}]
    monolog.logger.messenger: {parent: monolog.logger_prototype, arguments: [messenger]}
    logger: {alias: monolog.logger}
