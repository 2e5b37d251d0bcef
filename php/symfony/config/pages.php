<?php

declare(strict_types=1);

namespace Symfony\Component\DependencyInjection\Loader\Configurator;

use Pogod\Symfony\Pages\Listener;
use Pogod\Symfony\Pages\Patterns;

return static function (ContainerConfigurator $container): void {
    $services = $container->services();

    $services->set(Patterns::class)
        ->args([service('router')->nullOnInvalid(), service('config_cache_factory'), param('kernel.cache_dir')])
        ->tag('kernel.cache_warmer');

    $services->set(Listener::class)->args([service(Patterns::class)])->tag('kernel.event_subscriber');
};
