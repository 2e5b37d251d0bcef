<?php

declare(strict_types=1);

namespace Pogod\Symfony\Messenger;

use Pogod\Client;
use Pogod\Symfony\Check\Transports;
use Pogod\Symfony\Signals;
use Symfony\Component\DependencyInjection\Argument\ServiceClosureArgument;
use Symfony\Component\DependencyInjection\Compiler\CompilerPassInterface;
use Symfony\Component\DependencyInjection\ContainerBuilder;
use Symfony\Component\DependencyInjection\Definition;
use Symfony\Component\DependencyInjection\Reference;

/**
 * Passes on Messenger's configuration of the transports. Which are pogod's is known only at run time.
 *
 * @internal
 */
final class TransportsPass implements CompilerPassInterface
{
    private const FAILURE_LISTENER = 'messenger.failure.send_failed_message_to_failure_transport_listener';
    private const SENDERS = 'messenger.senders_locator';
    private const LIMITERS = 'messenger.rate_limiter_locator';
    private const DEDUPLICATION = 'messenger.middleware.deduplicate_middleware';

    public function process(ContainerBuilder $container): void
    {
        $transports = [];
        $forFailures = [];
        foreach ($container->findTaggedServiceIds('messenger.receiver') as $id => $tags) {
            [$dsn, $options] = $container->getDefinition($id)->getArguments() + [null, null];
            if (is_string($dsn) && is_array($options)) {
                $transports[$tags[0]['alias'] ?? $id] = [$dsn, $options];
            }
            if ($tags[0]['is_failure_transport'] ?? false) {
                $forFailures[] = $tags[0]['alias'];
            }
        }

        if ($container->hasDefinition(Loop::class)) {
            $container->getDefinition(Loop::class)->replaceArgument(0, $transports);
            $container->getDefinition(Signals::class)->replaceArgument(0, $transports);
        }
        if ($container->hasDefinition(self::SENDERS)) {
            $container->getDefinition(Transports::class)
                ->addArgument($transports)
                ->addArgument($container->getDefinition(self::SENDERS)->getArguments()[0] ?? [])
                ->addArgument($forFailures);
        }
        if ($container->hasDefinition(self::FAILURE_LISTENER)) {
            $senders = $container->getDefinition(self::FAILURE_LISTENER)->getArgument(0);
            $container->getDefinition(Failures::class)->setArgument('$failureSenders', $senders);
        }
        if ($container->hasDefinition(self::LIMITERS)) {
            self::wrapLimiters($container);
        }
        if ($container->hasDefinition(self::DEDUPLICATION)) {
            self::shareLocks($container);
            $container->register(DeduplicateSinceRestore::class, DeduplicateSinceRestore::class)
                ->setDecoratedService(self::DEDUPLICATION)
                ->setArguments([new Reference('.inner'), new Reference(Client::class)]);
        }
    }

    /** From Symfony 8.2 on, the locks of DeduplicateStamps need not come from the default factory. */
    private static function shareLocks(ContainerBuilder $container): void
    {
        $locks = $container->getDefinition(self::DEDUPLICATION)->getArguments()[0] ?? null;
        if ($locks instanceof Reference && $container->has((string) $locks)) {
            $deduplication = new Definition(Deduplication::class, [new ServiceClosureArgument($locks)]);
            $container->getDefinition(TransportFactory::class)->replaceArgument(4, $deduplication);
        }
    }

    private static function wrapLimiters(ContainerBuilder $container): void
    {
        $locator = $container->getDefinition(self::LIMITERS);
        $wrapped = [];
        foreach ($locator->getArgument(0) as $transport => $factory) {
            $id = ".pogod.limiter.$transport";
            $container->register($id, LimiterFactory::class)
                ->setArguments([$factory, new Reference(Deliveries::class)]);
            $wrapped[$transport] = new Reference($id);
        }

        $locator->replaceArgument(0, $wrapped);
    }
}
