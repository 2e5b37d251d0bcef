framework:
    messenger:
        buses:
            messenger.bus.default: {middleware: [App\Playing]}
        transports:
            async: {retry_strategy: {max_retries: 1, delay: 0}}
            small: {dsn: 'pogod://small', retry_strategy: {max_retries: 0}}
            failed: {retry_strategy: {max_retries: 100, delay: 0}}
