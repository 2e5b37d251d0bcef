<?php

declare(strict_types=1);

namespace Pogod\Symfony\Outbox;

use Pogod\Client;
use Pogod\Symfony\Outbox\Driver\Middleware;
use Symfony\Component\Config\Definition\Exception\InvalidConfigurationException;
use Symfony\Component\DependencyInjection\Compiler\CompilerPassInterface;
use Symfony\Component\DependencyInjection\ContainerBuilder;
use Symfony\Component\DependencyInjection\Reference;
use Symfony\Component\Messenger\Envelope;

/**
 * Gives an outbox to each connection that pogod.outbox names. It must run before the passes that read its tags.
 *
 * @internal
 */
final class OutboxesPass implements CompilerPassInterface
{
    public const PARAMETER = 'pogod.outbox';
    public const STRICT = 'pogod.outbox_strict';
    public const FALLBACK = 'pogod.outbox_fallback';

    /** The outermost middleware sees the application's transactions, even if another makes savepoints of them. */
    private const OUTERMOST = -4096;

    /** The setting is a name, a list of names, or nothing. */
    public static function namesIn(mixed $setting): mixed
    {
        return match (true) {
            $setting === true => throw new InvalidConfigurationException(
                'pogod.outbox takes the name of a connection of Doctrine, such as "default".',
            ),
            $setting === false, $setting === null => [],
            default => (array) $setting,
        };
    }

    public function process(ContainerBuilder $container): void
    {
        if (!$container->hasDefinition(Stores::class)) {
            return;
        }
        if (!class_exists(Envelope::class)) {
            throw new InvalidConfigurationException('pogod.outbox needs symfony/messenger.');
        }

        $stores = [];
        // The parameter is an array.
        // @mago-expect analysis:non-iterable-object-iteration,possibly-invalid-iterator,possibly-null-iterator
        foreach ($container->getParameter(self::PARAMETER) as $name) {
            $stores[] = self::register($container, $name, self::connection($container, $name));
        }
        $container->getDefinition(Stores::class)->replaceArgument(0, $stores);
    }

    private static function connection(ContainerBuilder $container, string $name): Reference
    {
        if (!$container->hasParameter('doctrine.connections')) {
            throw new InvalidConfigurationException(
                'pogod.outbox needs a connection of DoctrineBundle. Run "composer require doctrine/doctrine-bundle".',
            );
        }
        if ($container->resolveEnvPlaceholders($name) !== $name) {
            throw new InvalidConfigurationException('pogod.outbox cannot come from an environment variable.');
        }

        $connections = $container->getParameter('doctrine.connections');

        // The parameter is an array.
        // @mago-expect analysis:invalid-array-access(2),possibly-invalid-argument,possibly-null-argument
        return new Reference($connections[$name] ?? throw new InvalidConfigurationException(
            "pogod.outbox names the connection \"$name\", but doctrine.dbal has only: "
                . implode(', ', array_keys($connections)) . '.',
        ));
    }

    private static function register(ContainerBuilder $container, string $name, Reference $connection): Reference
    {
        $commits = new Reference("pogod.outbox.commits.$name");
        $container->register((string) $commits, Commits::class);

        $container->register("pogod.outbox.middleware.$name", Middleware::class)
            ->setArguments([$commits])
            ->addTag('doctrine.middleware', ['connection' => $name, 'priority' => self::OUTERMOST]);
        $container->register("pogod.outbox.schema.$name", Schema::class)
            ->addTag('doctrine.event_listener', ['connection' => $name, 'event' => 'postGenerateSchema']);

        $store = new Reference("pogod.outbox.store.$name");
        $container->register((string) $store, Store::class)
            ->setArguments([$name, $connection, $commits, new Reference(Client::class), new Reference('logger')])
            ->addArgument('%' . self::STRICT . '%')
            ->addArgument('%' . self::FALLBACK . '%')
            ->addTag('monolog.logger', ['channel' => 'messenger']);

        return $store;
    }
}
