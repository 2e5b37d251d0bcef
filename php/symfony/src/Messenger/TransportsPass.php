<?php

declare(strict_types=1);

namespace Pogod\Symfony\Messenger;

use Symfony\Component\DependencyInjection\Compiler\CompilerPassInterface;
use Symfony\Component\DependencyInjection\ContainerBuilder;

/**
 * Gives the worker script the DSN and options of each transport. Which are pogod's is known only at run time.
 *
 * @internal
 */
final class TransportsPass implements CompilerPassInterface
{
    public function process(ContainerBuilder $container): void
    {
        $transports = [];
        foreach ($container->findTaggedServiceIds('messenger.receiver') as $id => $tags) {
            [$dsn, $options] = $container->getDefinition($id)->getArguments() + [null, null];
            if (is_string($dsn) && is_array($options)) {
                $transports[$tags[0]['alias'] ?? $id] = [$dsn, $options];
            }
        }

        if ($container->hasDefinition(Loop::class)) {
            $container->getDefinition(Loop::class)->replaceArgument(0, $transports);
        }
    }
}
