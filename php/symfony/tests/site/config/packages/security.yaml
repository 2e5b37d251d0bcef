framework:
    http_method_override: true
    session: {handler_id: session.handler.native_file, save_path: '%kernel.project_dir%/var/sessions'}

security:
    role_hierarchy: {ROLE_ADMIN: ROLE_POGOD_OPERATE}
    password_hashers: {Symfony\Component\Security\Core\User\InMemoryUser: plaintext}
    providers:
        users:
            memory:
                users:
                    ädä: {password: word, roles: ROLE_ADMIN}
                    bob: {password: word, roles: ROLE_POGOD_VIEW}
                    eve: {password: word, roles: ROLE_USER}
    firewalls:
        main:
            lazy: true
            form_login: {check_path: /sign-in, post_only: false}
            remember_me: {secret: '%kernel.secret%'}
    access_control:
        - {path: ^/pogod, host: guarded.test, roles: IS_AUTHENTICATED}
