<?php

declare(strict_types=1);

namespace Symfony\Component\DependencyInjection\Loader\Configurator;

use Pogod\Client;
use Pogod\Symfony\Outbox\AfterBus\Holding;
use Pogod\Symfony\Outbox\OutboxesPass;
use Pogod\Symfony\Outbox\RequestEnd;
use Pogod\Symfony\Outbox\Stores;
use Pogod\Symfony\Outbox\Sweeping;
use Pogod\Transactions\Connections;
use Symfony\Component\Messenger\Event\WorkerRunningEvent;

return static function (ContainerConfigurator $container): void {
    $services = $container->services();

    $services->set(Stores::class)->args([abstract_arg('the stores')]);
    $services->set(Holding::class)->args([service_closure(Stores::class), service('messenger.senders_locator')]);

    $services->set(RequestEnd::class)
        ->args([param(OutboxesPass::PARAMETER), service(Connections::class), service('logger')])
        ->tag('kernel.event_subscriber');

    // It stands in after Messenger has reset the services, and before the worker sleeps.
    $services->set(Sweeping::class)->public()
        ->args([
            service(Stores::class),
            service(Client::class),
            service('services_resetter'),
            service('cache.messenger.restart_workers_signal')->nullOnInvalid(),
            service('doctrine.debug_data_holder')->nullOnInvalid(),
        ])
        ->tag('kernel.event_listener', [
            'event' => WorkerRunningEvent::class,
            'method' => 'standIn',
            'priority' => -2048,
        ]);
};
