<?php

declare(strict_types=1);

namespace Pogod\Symfony\Transactions;

use Pogod\Symfony\Steps\Running;
use Pogod\Transactions\Connections;
use Symfony\Component\DependencyInjection\Argument\IteratorArgument;
use Symfony\Component\DependencyInjection\Compiler\CompilerPassInterface;
use Symfony\Component\DependencyInjection\ContainerBuilder;
use Symfony\Component\DependencyInjection\Reference;

/**
 * Lets steps and workers see the transactions of Doctrine, if the application has that and Messenger.
 *
 * @internal
 */
final class ConnectionsPass implements CompilerPassInterface
{
    public function process(ContainerBuilder $container): void
    {
        if (!$container->hasParameter('doctrine.connections') || !$container->hasDefinition(Running::class)) {
            return;
        }

        $ifMade = static fn (string $id) => new Reference($id, ContainerBuilder::IGNORE_ON_UNINITIALIZED_REFERENCE);
        $container->register(Connections::class, DbalConnections::class)->setArguments([
            new IteratorArgument(array_map($ifMade, $container->getParameter('doctrine.connections'))),
            $container->getParameter('kernel.environment') === 'test',
        ]);

        $container->register(LeftOpen::class, LeftOpen::class)
            ->setArguments([new Reference(Connections::class), new Reference('logger')])
            ->addTag('kernel.event_subscriber')
            ->addTag('monolog.logger', ['channel' => 'messenger']);
    }
}
