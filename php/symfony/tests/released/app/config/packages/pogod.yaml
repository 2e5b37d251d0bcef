pogod: {outbox: default}
