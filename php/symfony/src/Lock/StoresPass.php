<?php

declare(strict_types=1);

namespace Pogod\Symfony\Lock;

use Pogod\Client;
use Symfony\Component\DependencyInjection\Compiler\CompilerPassInterface;
use Symfony\Component\DependencyInjection\ContainerBuilder;
use Symfony\Component\DependencyInjection\Reference;
use Symfony\Component\Lock\Store\StoreFactory as SymfonyFactory;

/**
 * Replaces the factory of each store of framework.lock. Symfony's cannot learn a scheme, and a DSN from the environment
 * is known only at run time.
 *
 * @internal
 */
final class StoresPass implements CompilerPassInterface
{
    public function process(ContainerBuilder $container): void
    {
        foreach (array_keys($container->findTaggedServiceIds('lock.store')) as $id) {
            $store = $container->getDefinition($id);
            if ($store->getFactory() === [SymfonyFactory::class, 'createStore']) {
                $store->setFactory([StoreFactory::class, 'create'])
                    ->setArguments([new Reference(Client::class), ...array_values($store->getArguments())]);
            }
        }
    }
}
