<?php

declare(strict_types=1);

namespace Symfony\Component\DependencyInjection\Loader\Configurator;

use Pogod\Client;

return static function (ContainerConfigurator $container): void {
    // Client reads the environment by itself, but only the container reads the vault of secrets:set.
    $settings = [
        '$url' => '%env(default::POGOD_URL)%',
        '$token' => '%env(default::POGOD_TOKEN)%',
        '$directory' => param('kernel.project_dir'),
    ];

    $container->services()->set(Client::class)->args($settings);

    // An application may replace the other one, and give it a token that is too weak for the dashboard.
    $container->services()->set('.pogod.dashboard.client', Client::class)->args($settings);
};
