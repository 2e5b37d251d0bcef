<?php

declare(strict_types=1);

namespace Symfony\Component\DependencyInjection\Loader\Configurator;

use Pogod\Client;
use Pogod\Symfony\Children\Routing;
use Pogod\Symfony\Jobs;
use Pogod\Symfony\Messenger\Deliveries;
use Pogod\Symfony\Messenger\TransportFactory;
use Pogod\Symfony\Reports;
use Pogod\Symfony\Signals;
use Pogod\Symfony\Steps;
use Pogod\Symfony\Steps\ChainMiddleware;
use Pogod\Symfony\Steps\DispatchMiddleware;
use Pogod\Symfony\Steps\FailedJobs;
use Pogod\Symfony\Steps\FailureListener;
use Pogod\Symfony\Steps\JobMiddleware;
use Pogod\Symfony\Steps\LostChangesMiddleware;
use Pogod\Symfony\Steps\Running;
use Pogod\Symfony\Transactions\Unsaved;
use Pogod\Transactions\Connections;

return static function (ContainerConfigurator $container): void {
    $services = $container->services();

    // These are public, so that a test finds them also if nothing else uses them.
    $services->set(Steps::class)->public()->args([service(Running::class)]);
    $services->set(Reports::class)->public();
    $services->set(Jobs::class)->public()->args([service(Client::class)]);
    $services->set(Signals::class)->public()
        ->args([abstract_arg('the transports'), service(Client::class), service(Running::class)]);

    $services->set(Running::class)
        ->args([
            true,
            service(Connections::class)->nullOnInvalid(),
            service(Unsaved::class)->nullOnInvalid(),
            service(Routing::class),
            service('logger'),
            param('kernel.environment'),
        ])
        ->tag('monolog.logger', ['channel' => 'messenger']);
    $services->set(Routing::class)->args([
        service_closure('messenger.routable_message_bus')->nullOnInvalid(),
        service_closure('messenger.senders_locator')->nullOnInvalid(),
        service_closure(TransportFactory::class),
    ]);

    $services->set(FailureListener::class)
        ->args([service(Running::class), service(Client::class)])
        ->tag('kernel.event_subscriber');
    $services->set(DispatchMiddleware::class)->args([service(Running::class)]);
    $services->set(ChainMiddleware::class);
    $services->set(LostChangesMiddleware::class);
    $services->set(JobMiddleware::class)->args([service(Deliveries::class), service(FailedJobs::class)]);

    $services->set(FailedJobs::class)
        ->args([
            service_closure(Client::class),
            tagged_iterator('pogod.handlers_locator'),
            service('logger'),
            service('messenger.retry_strategy_locator')->nullOnInvalid(),
        ])
        ->tag('monolog.logger', ['channel' => 'messenger']);
};
