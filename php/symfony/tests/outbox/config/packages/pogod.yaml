pogod:
    outbox: [default, second]
