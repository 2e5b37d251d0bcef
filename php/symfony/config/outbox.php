<?php

declare(strict_types=1);

namespace Symfony\Component\DependencyInjection\Loader\Configurator;

use Pogod\Symfony\Outbox\Stores;
use Pogod\Symfony\Outbox\Sweeping;
use Symfony\Component\Messenger\Event\WorkerRunningEvent;

return static function (ContainerConfigurator $container): void {
    $services = $container->services();

    $services->set(Stores::class)->args([abstract_arg('the stores')]);

    // It stands in after Messenger has reset the services, and before the worker sleeps.
    $services->set(Sweeping::class)->public()
        ->args([
            service(Stores::class),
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
