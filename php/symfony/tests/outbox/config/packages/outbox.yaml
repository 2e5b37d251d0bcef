parameters:
    env(LOCK_DSN): 'pogod://'
    env(OUTBOX_STRICT): '0'
    env(OUTBOX_FALLBACK): '0'

pogod:
    outbox_strict: '%env(bool:OUTBOX_STRICT)%'
    outbox_fallback: '%env(bool:OUTBOX_FALLBACK)%'

framework:
    mailer: {dsn: 'null://null'}
    notifier: {texter_transports: {sms: 'null://null'}}
    lock: '%env(LOCK_DSN)%'
    messenger:
        default_bus: plain.bus
        buses:
            plain.bus: ~
            transactional.bus: {middleware: [doctrine_transaction]}
        transports:
            held: 'pogod://held'
            small: 'pogod://small'
            nowhere: 'pogod://nowhere'
        routing:
            App\Checkout: async
            App\Crossing: async
            App\Renewal: async
            App\Parcel: held
            Symfony\Component\Mailer\Messenger\SendEmailMessage: held
            Symfony\Component\Notifier\Message\SmsMessage: held

services:
    shop: {alias: App\Shop, public: true}
    locks: {alias: lock.factory, public: true}
