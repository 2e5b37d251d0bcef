<?php

declare(strict_types=1);

namespace Pogod\Symfony\Messenger;

use Symfony\Component\DependencyInjection\Compiler\CompilerPassInterface;
use Symfony\Component\DependencyInjection\ContainerBuilder;

/**
 * Passes on Messenger's configuration of the transports. Which are pogod's is known only at run time.
 *
 * @internal
 */
final class TransportsPass implements CompilerPassInterface
{
    private const FAILURE_LISTENER = 'messenger.failure.send_failed_message_to_failure_transport_listener';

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
        if ($container->hasDefinition(self::FAILURE_LISTENER)) {
            $senders = $container->getDefinition(self::FAILURE_LISTENER)->getArgument(0);
            $container->getDefinition(Failures::class)->setArgument(1, $senders);
        }
    }
}
