pogod:
    outbox: [default, second]
    steps_strict: '%env(bool:default::STEPS_STRICT)%'
