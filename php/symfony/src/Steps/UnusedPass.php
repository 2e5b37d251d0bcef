<?php

declare(strict_types=1);

namespace Pogod\Symfony\Steps;

use Pogod\Symfony\Messenger\WorkerCheck;
use Pogod\Symfony\Steps;
use Pogod\Symfony\Transactions\WritesMiddleware;
use Symfony\Component\DependencyInjection\Argument\IteratorArgument;
use Symfony\Component\DependencyInjection\Compiler\CompilerPassInterface;
use Symfony\Component\DependencyInjection\ContainerBuilder;
use Symfony\Component\DependencyInjection\Definition;
use Symfony\Component\DependencyInjection\Reference;
use Symfony\Component\Messenger\MessageBus;

/**
 * Takes the middleware of steps off the buses and connections if no service is given Steps, because it takes time.
 * That is known only after autowiring, when Messenger has long read its lists of middleware.
 *
 * @internal
 */
final class UnusedPass implements CompilerPassInterface
{
    private const MIDDLEWARE = [
        ChainMiddleware::class,
        DispatchMiddleware::class,
        HandlersMiddleware::class,
        InboxMiddleware::class,
        LostChangesMiddleware::class,
    ];

    public function process(ContainerBuilder $container): void
    {
        $graph = $container->getCompiler()->getServiceReferenceGraph();
        $isUsed = $graph->hasNode(Steps::class) && $graph->getNode(Steps::class)->getInEdges() !== [];
        if ($isUsed || !$container->hasDefinition(Running::class)) {
            return;
        }

        $container->getDefinition(Running::class)->setArgument(0, false);
        $container->getDefinition(WorkerCheck::class)->setArgument(4, null); // without sleeps, an inbox does no harm
        $container->getDefinition(JobMiddleware::class)
            ->setClass(ResumeMiddleware::class)
            ->setArguments([new Reference(FailedJobs::class)]);

        foreach ($container->getDefinitions() as $definition) { // a decorator has taken the id and the tag of its bus
            if ($definition->getClass() === MessageBus::class) {
                self::removeMiddleware($container, $definition);
            } elseif ($definition->getClass() === WritesMiddleware::class) {
                $definition->setArguments([null]);
            }
        }
    }

    private static function removeMiddleware(ContainerBuilder $container, Definition $bus): void
    {
        $list = $bus->getArguments()[0] ?? null;
        if (!$list instanceof IteratorArgument) {
            return;
        }

        $isOurs = static fn (mixed $id): bool =>
            in_array($container->findDefinition((string) $id)->getClass(), self::MIDDLEWARE, true);
        $list->setValues(array_values(array_filter($list->getValues(), static fn (mixed $id): bool => !$isOurs($id))));
    }
}
