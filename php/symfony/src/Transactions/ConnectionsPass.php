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
    /** Also outside the middleware of an outbox. */
    private const OUTERMOST = -8192;

    public function process(ContainerBuilder $container): void
    {
        if (!$container->hasParameter('doctrine.connections') || !$container->hasDefinition(Running::class)) {
            return;
        }

        $ifMade = static fn (string $id) => new Reference($id, ContainerBuilder::IGNORE_ON_UNINITIALIZED_REFERENCE);
        // @mago-expect analysis:possibly-invalid-argument,possibly-null-argument the parameter is an array
        $connections = array_map($ifMade, $container->getParameter('doctrine.connections'));
        self::registerUnsaved($container, $connections);
        $container->register(Connections::class, DbalConnections::class)->setArguments([
            new IteratorArgument($connections),
            $container->getParameter('kernel.environment') === 'test',
        ]);

        $container->register(LeftOpen::class, LeftOpen::class)
            ->setArguments([new Reference(Connections::class), new Reference('logger')])
            ->addTag('kernel.event_subscriber')
            ->addTag('monolog.logger', ['channel' => 'messenger']);
    }

    /** @param array<string, Reference> $connections */
    private static function registerUnsaved(ContainerBuilder $container, array $connections): void
    {
        $writes = [];
        foreach (array_keys($connections) as $name) {
            $writes[$name] = new Reference("pogod.writes.$name");
            $container->register("pogod.writes.$name", Writes::class);

            // DoctrineBundle makes a copy of a middleware's service, so the state is in another.
            $container->register("pogod.writes_middleware.$name", WritesMiddleware::class)
                ->setArguments([$writes[$name]])
                ->addTag('doctrine.middleware', ['connection' => $name, 'priority' => self::OUTERMOST]);
        }

        $doctrine = new Reference('doctrine', ContainerBuilder::NULL_ON_INVALID_REFERENCE);
        $container->register(Unsaved::class, Unsaved::class)
            ->setArguments([new IteratorArgument($connections), $writes, $doctrine, '%pogod.steps_strict%']);
    }
}
