<?php

declare(strict_types=1);

namespace Symfony\Component\DependencyInjection\Loader\Configurator;

use Pogod\Client;
use Pogod\Symfony\Check\SymfonyApplication;
use Pogod\Symfony\Messenger\CommandListeners;
use Pogod\Symfony\Messenger\ConcurrencyOption;
use Pogod\Symfony\Messenger\Deduplication;
use Pogod\Symfony\Messenger\Deliveries;
use Pogod\Symfony\Messenger\Failures;
use Pogod\Symfony\Messenger\FlushMiddleware;
use Pogod\Symfony\Messenger\Inboxes;
use Pogod\Symfony\Messenger\Loop;
use Pogod\Symfony\Messenger\RestartSignal;
use Pogod\Symfony\Messenger\RetryGuard;
use Pogod\Symfony\Messenger\TransportFactory;
use Pogod\Symfony\Messenger\WorkerCheck;
use Pogod\Symfony\Move\MoveCommand;
use Pogod\Symfony\Outbox\OutboxCommand;
use Pogod\Symfony\Outbox\Stores;
use Pogod\Symfony\Outbox\Sweeping;
use Pogod\Symfony\Remote\CommandListener;
use Pogod\Symfony\Remote\Consumer;
use Pogod\Symfony\Steps\FailedJobs;
use Symfony\Component\Messenger\Event\WorkerMessageReceivedEvent;

return static function (ContainerConfigurator $container): void {
    $services = $container->services();

    $services->set(Deliveries::class)
        ->args([service(Client::class), service('logger')])
        ->tag('kernel.event_listener', ['method' => 'onReceived', 'event' => WorkerMessageReceivedEvent::class])
        ->tag('monolog.logger', ['channel' => 'messenger']);

    $services->set(FlushMiddleware::class)->args([service(Deliveries::class)]);

    $services->set(TransportFactory::class)
        ->args([
            service(Client::class),
            service(Deliveries::class),
            service(RetryGuard::class),
            service(Stores::class)->nullOnInvalid(),
            inline_service(Deduplication::class)->args([service_closure('lock.factory')->nullOnInvalid()]),
        ])
        ->tag('messenger.transport_factory');

    $services->set(OutboxCommand::class)
        ->args([service(Stores::class)->nullOnInvalid(), service(Sweeping::class)->nullOnInvalid()])
        ->tag('console.command');

    $services->set(MoveCommand::class)
        ->args([
            service(Client::class),
            service('messenger.receiver_locator')->nullOnInvalid(),
            service_closure(SymfonyApplication::class),
        ])
        ->tag('console.command');

    $services->set(RetryGuard::class)
        ->args([service(Client::class), service('logger')])
        ->tag('monolog.logger', ['channel' => 'messenger']);

    $services->set(Failures::class)
        ->args([
            service(TransportFactory::class),
            service(RetryGuard::class),
            service(FailedJobs::class),
            service('messenger.receiver_locator')->nullOnInvalid(),
        ])
        ->tag('kernel.event_subscriber');

    $services->set(RestartSignal::class)
        ->args([service_closure(Client::class), service('cache.messenger.restart_workers_signal')->nullOnInvalid()])
        ->tag('kernel.event_listener', ['event' => 'console.terminate']);

    $services->set(ConcurrencyOption::class)->tag('kernel.event_listener', ['event' => 'console.command']);

    $services->set(WorkerCheck::class)
        ->args([
            service(ConcurrencyOption::class),
            service(TransportFactory::class),
            service('logger'),
            service('messenger.cooldown_strategy_locator')->nullOnInvalid(),
            service(Inboxes::class)->nullOnInvalid(),
        ])
        ->tag('kernel.event_listener', ['priority' => 16384])
        ->tag('monolog.logger', ['channel' => 'messenger']);

    $services->set(CommandListeners::class)->tag('kernel.event_subscriber');

    $services->set(CommandListener::class)->tag('kernel.event_listener', ['event' => 'console.command']);

    $services->set(Consumer::class)
        ->args([
            service(CommandListener::class),
            service(Client::class),
            service(TransportFactory::class),
            service(Deliveries::class),
            service(CommandListeners::class),
            service('logger'),
            param('pogod.work_ahead'),
        ])
        ->tag('kernel.event_subscriber')
        ->tag('monolog.logger', ['channel' => 'messenger']);

    $services->set(Loop::class)->public()->args([
        abstract_arg('the transports'),
        service(Deliveries::class),
        service(CommandListeners::class),
        service('cache.messenger.restart_workers_signal')->nullOnInvalid(),
    ]);
};
