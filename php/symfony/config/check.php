<?php

declare(strict_types=1);

namespace Symfony\Component\DependencyInjection\Loader\Configurator;

use Pogod\Client;
use Pogod\Symfony\Check\CheckCommand;
use Pogod\Symfony\Check\ProbeListener;
use Pogod\Symfony\Check\SettingMistakes;
use Pogod\Symfony\Check\SymfonyApplication;
use Pogod\Symfony\Check\Transports;
use Pogod\Symfony\Messenger\Deliveries;
use Pogod\Symfony\Outbox\Stores;
use Symfony\Component\Messenger\Event\WorkerMessageReceivedEvent;
use Symfony\Component\Messenger\Event\WorkerStartedEvent;

return static function (ContainerConfigurator $container): void {
    $services = $container->services();

    $services->set(Transports::class)->args([service('messenger.receiver_locator')->nullOnInvalid()]);

    $services->set(SymfonyApplication::class)->args([
        service(Client::class),
        service('kernel'),
        service(Transports::class),
        service(Stores::class)->nullOnInvalid(),
        tagged_locator('scheduler.schedule_provider', 'name'),
    ]);

    $services->set(CheckCommand::class)->args([service(SymfonyApplication::class)])->tag('console.command');

    $services->set(SettingMistakes::class)
        ->args([service('service_container')])
        ->tag('kernel.event_listener', ['event' => WorkerStartedEvent::class, 'method' => 'onWorkerStarted']);

    $services->set(ProbeListener::class)
        ->args([service_closure(SymfonyApplication::class), service(Deliveries::class)])
        ->tag('kernel.event_listener', ['event' => WorkerMessageReceivedEvent::class, 'priority' => 4096]);
};
