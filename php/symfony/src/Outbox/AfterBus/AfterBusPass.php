<?php

declare(strict_types=1);

namespace Pogod\Symfony\Outbox\AfterBus;

use Symfony\Component\DependencyInjection\Compiler\CompilerPassInterface;
use Symfony\Component\DependencyInjection\ContainerBuilder;
use Symfony\Component\DependencyInjection\Reference;

/**
 * Puts Holding and Sending on the buses. It runs after the pass for steps, and before Messenger's own.
 *
 * @internal
 */
final class AfterBusPass implements CompilerPassInterface
{
    public function process(ContainerBuilder $container): void
    {
        foreach (array_keys($container->findTaggedServiceIds('messenger.bus')) as $bus) {
            if ($container->hasDefinition(Holding::class) && $container->hasParameter("$bus.middleware")) {
                self::addMiddleware($container, $bus);
            }
        }
    }

    private static function addMiddleware(ContainerBuilder $container, string $bus): void
    {
        // The parameter is a list of middleware.
        // @mago-expect analysis:possibly-invalid-argument(3),possibly-null-argument,invalid-operand
        $list = array_values($container->getParameter("$bus.middleware"));
        $ids = str_replace('messenger.middleware.', '', array_column($list, 'id'));
        $front = array_search('dispatch_after_current_bus', $ids, true);
        $transaction = array_search('doctrine_transaction', $ids, true);
        if ($front === false) {
            return;
        }

        if ($transaction !== false && $transaction > $front) {
            $manager = current($list[$transaction]['arguments'] ?? []) ?: null;
            $container->register("$bus.pogod.sending", Sending::class)
                ->setArguments([new Reference(Holding::class), new Reference('doctrine'), $manager]);
            array_splice($list, $transaction + 1, 0, [['id' => "$bus.pogod.sending"]]);
        }
        // @mago-expect analysis:less-specific-argument it is a place in a list
        array_splice($list, $front, 0, [['id' => Holding::class]]);

        $container->setParameter("$bus.middleware", $list);
    }
}
