framework:
    messenger:
        transports:
            sync: 'sync://'
