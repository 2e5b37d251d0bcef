<?php

declare(strict_types=1);

namespace Pogod\Symfony\RateLimiter;

use Symfony\Component\DependencyInjection\ChildDefinition;
use Symfony\Component\DependencyInjection\Compiler\CompilerPassInterface;
use Symfony\Component\DependencyInjection\ContainerBuilder;
use Symfony\Component\DependencyInjection\Reference;

/**
 * A limiter that counts in pogod locks there too, unless it names a lock_factory. The default one may be local.
 *
 * @internal
 */
final class LocksPass implements CompilerPassInterface
{
    public function process(ContainerBuilder $container): void
    {
        foreach ($container->getDefinitions() as $limiter) {
            if (!$limiter instanceof ChildDefinition || $limiter->getParent() !== 'limiter') {
                continue;
            }

            $ids = array_map(strval(...), array_filter(
                $limiter->getArguments(),
                static fn (mixed $argument): bool => $argument instanceof Reference,
            ));
            if (array_diff(['pogod.rate_limiter', 'lock.factory'], $ids) === []) {
                $limiter->replaceArgument(2, new Reference(Locks::class));
            }
        }
    }
}
