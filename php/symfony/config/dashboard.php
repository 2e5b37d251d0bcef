<?php

declare(strict_types=1);

namespace Symfony\Component\DependencyInjection\Loader\Configurator;

use Pogod\Symfony\Dashboard\Controller;
use Pogod\Symfony\Dashboard\Routes;
use Pogod\Symfony\Dashboard\Sessions;
use Pogod\Symfony\Dashboard\Visitors;

return static function (ContainerConfigurator $container): void {
    $services = $container->services();
    $tokens = service('security.token_storage')->nullOnInvalid();
    [$path, $host] = [param('pogod.dashboard.path'), param('pogod.dashboard.host')];

    $services->set(Sessions::class)->args([$tokens]);

    $services->set(Visitors::class)
        ->args([service('security.authorization_checker')->nullOnInvalid(), $tokens, service('parameter_bag')]);

    $services->set(Controller::class)
        ->public()
        ->args([service(Visitors::class), service(Sessions::class), $host, service('.pogod.dashboard.client')]);

    $services->set(Routes::class)
        ->args([service_closure(Controller::class), service_closure(Sessions::class), $path, $host])
        ->tag('kernel.event_subscriber');
};
