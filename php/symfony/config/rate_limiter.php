<?php

declare(strict_types=1);

namespace Symfony\Component\DependencyInjection\Loader\Configurator;

use Pogod\Client;
use Pogod\Symfony\Lock\Folder;
use Pogod\Symfony\RateLimiter\Locks;
use Pogod\Symfony\RateLimiter\Storage;
use Symfony\Component\Lock\LockFactory;

return static function (ContainerConfigurator $container): void {
    $services = $container->services();

    $services->set('.pogod.limiters', Folder::class)->args([service(Client::class), 'symfony:limiter']);
    $services->set('pogod.rate_limiter', Storage::class)->args([service('.pogod.limiters')]);

    if (class_exists(LockFactory::class)) {
        $services->set(Locks::class)->args([service('.pogod.limiters')]);
    }
};
