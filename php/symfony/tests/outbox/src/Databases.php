<?php

declare(strict_types=1);

namespace App;

use Doctrine\DBAL\Configuration;
use Doctrine\DBAL\Connection;
use Doctrine\DBAL\DriverManager;
use Doctrine\ORM;
use Symfony\Bridge\Doctrine\ContainerAwareEventManager;
use Symfony\Bridge\Doctrine\DependencyInjection\CompilerPass\RegisterEventListenersAndSubscribersPass;
use Symfony\Bridge\Doctrine\Messenger\DoctrineTransactionMiddleware;
use Symfony\Bridge\Doctrine\Middleware\Debug;
use Symfony\Component\DependencyInjection\Attribute\Exclude;
use Symfony\Component\DependencyInjection\Compiler\CompilerPassInterface;
use Symfony\Component\DependencyInjection\ContainerBuilder;
use Symfony\Component\DependencyInjection\Reference;
use Symfony\Component\HttpKernel\Kernel;

/**
 * Stands for DoctrineBundle, which Debian lacks, with the same names of services and tags.
 *
 * The connections are "default", "second" and "plain". DATABASE_DEFAULT and so on have DBAL's parameters as JSON.
 * With PROFILER their statements are kept, as in debug mode.
 */
#[Exclude]
final class Databases implements CompilerPassInterface
{
    private const NAMES = ['default', 'second', 'plain'];

    public static function register(ContainerBuilder $container): void
    {
        $ids = [];
        foreach (self::NAMES as $name) {
            $ids[$name] = "doctrine.dbal.{$name}_connection";
            $container->register("$ids[$name].event_manager", ContainerAwareEventManager::class)->addArgument(null);
            $container->register($ids[$name], Connection::class)->setPublic(true)
                ->setFactory([self::class, 'connect'])
                ->setArguments([$name, []]);
        }
        $container->setParameter('doctrine.connections', $ids);

        $container->register('doctrine.orm.default_entity_manager', ORM\EntityManager::class)->setPublic(true)
            ->setFactory([self::class, 'entities'])
            ->setArguments([new Reference($ids['default']), new Reference("$ids[default].event_manager")]);
        $container->register('doctrine', Registry::class)->setArguments([new Reference('service_container'), $ids]);
        $container->register('messenger.middleware.doctrine_transaction', DoctrineTransactionMiddleware::class)
            ->setAbstract(true)->addArgument(new Reference('doctrine'));

        $container->register('doctrine.debug_data_holder', Queries::class);
        $container->register('doctrine.dbal.debug_middleware', Debug\Middleware::class)
            ->setArguments([new Reference('doctrine.debug_data_holder'), null])
            ->addTag('doctrine.middleware', ['priority' => 10]);

        $container->addCompilerPass(new self());
        $container->addCompilerPass(new RegisterEventListenersAndSubscribersPass(
            'doctrine.connections',
            'doctrine.dbal.%s_connection.event_manager',
            'doctrine',
        ));
    }

    public static function connect(string $name, array $middlewares): Connection
    {
        $file = dirname(__DIR__) . "/var/$name.sqlite";
        $params = json_decode($_SERVER['DATABASE_' . strtoupper($name)] ?? 'null', true);
        $params ??= ['driver' => 'pdo_sqlite', 'path' => $file];

        if (!isset($_SERVER['PROFILER'])) {
            $middlewares = array_filter($middlewares, fn (object $one) => !$one instanceof Debug\Middleware);
        }

        $configuration = (new Configuration())->setMiddlewares($middlewares);
        $configuration->setAutoCommit($params['auto_commit'] ?? true);

        return DriverManager::getConnection($params, $configuration);
    }

    public static function entities(Connection $connection, ContainerAwareEventManager $events): ORM\EntityManager
    {
        $configuration = new ORM\Configuration();
        $configuration->setMetadataDriverImpl(new ORM\Mapping\Driver\AttributeDriver([__DIR__ . '/Entity']));
        if (Kernel::MAJOR_VERSION >= 8) { // it has no lazy objects of its own
            $configuration->enableNativeLazyObjects(true);
        } else {
            $configuration->setProxyDir(dirname(__DIR__) . '/var');
            $configuration->setProxyNamespace('Proxies');
        }

        return new ORM\EntityManager($connection, $configuration, $events);
    }

    /** The middleware with the highest priority is the innermost. */
    public function process(ContainerBuilder $container): void
    {
        foreach (self::NAMES as $name) {
            $priorities = [];
            foreach ($container->findTaggedServiceIds('doctrine.middleware') as $id => [$tag]) {
                if (($tag['connection'] ?? $name) === $name) {
                    $priorities[$id] = $tag['priority'] ?? 0;
                }
            }

            arsort($priorities);
            $middlewares = array_map(fn (string $id) => new Reference($id), array_keys($priorities));
            $container->getDefinition("doctrine.dbal.{$name}_connection")->replaceArgument(1, $middlewares);
        }
    }
}
