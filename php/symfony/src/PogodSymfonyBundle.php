<?php

declare(strict_types=1);

namespace Pogod\Symfony;

use Pogod\Client;
use Pogod\Symfony\Messenger\TransportsPass;
use Symfony\Component\DependencyInjection\ContainerBuilder;
use Symfony\Component\DependencyInjection\Loader\Configurator\ContainerConfigurator;
use Symfony\Component\HttpKernel\Bundle\AbstractBundle;
use Symfony\Component\Messenger\Envelope;

/** Adds pogod to those of Symfony's components that the application has. */
final class PogodSymfonyBundle extends AbstractBundle
{
    protected string $extensionAlias = 'pogod';

    public function build(ContainerBuilder $container): void
    {
        $container->addCompilerPass(new TransportsPass());
    }

    /** @param array<string, mixed> $config */
    public function loadExtension(array $config, ContainerConfigurator $container, ContainerBuilder $builder): void
    {
        $container->services()->set(Client::class)->arg('$directory', '%kernel.project_dir%');

        if (class_exists(Envelope::class)) {
            $container->import('../config/messenger.php');
        }
    }
}
