<?php

declare(strict_types=1);

namespace App;

use Symfony\Bundle\FrameworkBundle\Kernel\MicroKernelTrait;
use Symfony\Component\DependencyInjection\ContainerBuilder;
use Symfony\Component\DependencyInjection\Compiler\CompilerPassInterface;
use Symfony\Component\DependencyInjection\Reference;
use Symfony\Component\HttpKernel\Kernel as BaseKernel;

/** Loads Monolog, and gives Messenger's middleware its channel. */
final class Kernel extends BaseKernel implements CompilerPassInterface
{
    use MicroKernelTrait;

    public function boot(): void
    {
        require_once getenv('DISTRIBUTION') . '/share/php/Monolog/autoload.php';

        parent::boot();
    }

    public function process(ContainerBuilder $container): void
    {
        foreach (['send_message', 'handle_message'] as $name) {
            $container->getDefinition("messenger.middleware.$name")
                ->addMethodCall('setLogger', [new Reference('monolog.logger.messenger')]);
        }
    }
}
