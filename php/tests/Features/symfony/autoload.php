<?php

// The Symfony application, on pogod. With PEER, its messages are in SQLite and its locks in Redis, without the bundle.

declare(strict_types=1);

namespace Pogod\Tests\Features;

use Composer\InstalledVersions;
use Doctrine\DBAL\Connection;
use Doctrine\DBAL\DriverManager;
use Pogod\Client;
use Pogod\Symfony\PogodSymfonyBundle;
use Pogod\Symfony\Steps;
use RuntimeException;
use Symfony\Bundle\FrameworkBundle\FrameworkBundle;
use Symfony\Bundle\FrameworkBundle\Kernel\MicroKernelTrait;
use Symfony\Component\DependencyInjection\Loader\Configurator\ContainerConfigurator;
use Symfony\Component\HttpFoundation\Response;
use Symfony\Component\HttpKernel;
use Symfony\Component\Messenger\Bridge\Doctrine\Transport as Doctrine;
use Symfony\Component\Messenger\Transport\Serialization\SerializerInterface;
use Symfony\Component\Messenger\Transport\TransportFactoryInterface;
use Symfony\Component\Routing\Loader\Configurator\RoutingConfigurator;

require_once __DIR__ . '/../../../symfony/tests/skeleton/config/distribution.php';
require_once __DIR__ . '/../autoload.php';

function boot(): Kernel
{
    static $kernel;
    ($kernel ??= new Kernel())->boot();

    return $kernel;
}

final class Message
{
    public function __construct(public string $does = 'tick', public string|int $data = '')
    {
    }
}

final class Handler
{
    public function __construct(private ?Steps $steps = null)
    {
    }

    public function __invoke(Message $message): void
    {
        match ($message->does) {
            'tick' => tick(),
            'waitAtGate' => waitAtGate(),
            'noteStart' => noteStart(),
            'fail' => [tick(), throw new RuntimeException('The gateway answered 503')],
            'steps' => many($message->data, fn (int $i) => $this->steps->step("step $i", tick(...))),
            'children' => $this->steps->all('children', fn (): array => many($message->data, fn () => new Message())),
        };
    }
}

/** Makes Doctrine's transport for table://QUEUE, in place of DoctrineBundle. */
final class Tables implements TransportFactoryInterface
{
    public static function database(): Connection
    {
        static $database;
        if ($database === null) {
            $database = DriverManager::getConnection(['driver' => 'pdo_sqlite', 'path' => getenv('SITE') . '/sqlite']);
            $database->executeStatement('pragma journal_mode = wal; pragma synchronous = full');
        }

        return $database;
    }

    public function createTransport(
        string $dsn,
        array $options,
        SerializerInterface $serializer,
    ): Doctrine\DoctrineTransport {
        $table = new Doctrine\Connection(['queue_name' => parse_url($dsn, PHP_URL_HOST)], self::database());

        return new Doctrine\DoctrineTransport($table, $serializer);
    }

    public function supports(string $dsn, array $options): bool
    {
        return str_starts_with($dsn, 'table://');
    }
}

final class Kernel extends HttpKernel\Kernel
{
    use MicroKernelTrait;

    public function __construct()
    {
        parent::__construct(getenv('PEER') ? 'table' : 'pogod', false);
    }

    public function getProjectDir(): string
    {
        return getenv('SCRATCH') . '/symfony';
    }

    public function registerBundles(): iterable
    {
        return getenv('PEER') ? [new FrameworkBundle()] : [new FrameworkBundle(), new PogodSymfonyBundle()];
    }

    public function page(): Response
    {
        return new Response('served');
    }

    private function configureRoutes(RoutingConfigurator $routes): void
    {
        $routes->add('page', '/')->controller('kernel::page');
    }

    private function configureContainer(ContainerConfigurator $container): void
    {
        // Symfony asks Composer which packages are only for development.
        require_once getenv('DISTRIBUTION') . '/share/php/Composer/InstalledVersions.php';
        InstalledVersions::reload(['root' => ['name' => 'shop'], 'versions' => []]);

        $isPeer = $this->environment === 'table';
        $limiter = ['policy' => 'sliding_window', 'limit' => 1_000_000, 'interval' => '1 day'];
        $storage = $isPeer ? ['cache_pool' => 'limits'] : ['storage_service' => 'pogod.rate_limiter'];
        $async = ['dsn' => "$this->environment://default?block_for=5", 'retry_strategy' => ['max_retries' => 0]];
        $pool = ['adapter' => 'cache.adapter.redis', 'provider' => '%env(REDIS_DSN)%'];

        $container->extension('framework', [
            'secret' => 'of-the-benchmark',
            'cache' => ['pools' => $isPeer ? ['limits' => $pool] : []],
            'lock' => $isPeer ? '%env(REDIS_DSN)%' : 'pogod://',
            'rate_limiter' => ['calls' => $limiter + $storage],
            'messenger' => [
                'failure_transport' => 'failed',
                'transports' => ['async' => $async, 'failed' => "$this->environment://failed"],
                'routing' => [Message::class => 'async'],
            ],
        ]);

        $services = $container->services();
        $services->set(Handler::class)->autowire()->tag('messenger.message_handler');
        $services->set(Tables::class)->tag('messenger.transport_factory');
        $public = [
            'bus' => 'messenger.default_bus',
            'transports' => 'messenger.receiver_locator',
            'locks' => 'lock.default.factory',
            'limiter' => 'limiter.calls',
            ...($isPeer ? [] : ['client' => Client::class]),
        ];
        foreach ($public as $name => $service) {
            $services->alias("app.$name", $service)->public();
        }
    }
}
