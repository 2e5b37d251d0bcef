framework:
    messenger:
        transports:
            low: 'pogod://low?block_for=20'
            brief: 'pogod://brief?block_for=20&redeliver_timeout=2'
            memory: 'in-memory://'
