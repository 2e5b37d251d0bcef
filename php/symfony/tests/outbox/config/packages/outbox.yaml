framework:
    mailer: {dsn: 'null://null'}
    notifier: {texter_transports: {sms: 'null://null'}}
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
