pogod: ~
