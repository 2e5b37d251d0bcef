<?php

declare(strict_types=1);

namespace Pogod\Symfony\Tests\Support;

use Pogod\Tests\Server;

/**
 * The tests of a class share a node. Its worker has the application's own database, and each test's commands have a
 * new one.
 */
abstract class OutboxTestCase extends \PHPUnit\Framework\TestCase
{
    protected const PRELUDE = <<<'PHP'
        use App\{Checkout, Entity\Purchase, Parcel};
        use Pogod\Symfony\Stamp\{DuplicateStamp, GroupStamp, OutboxStamp, PriorityStamp, TagsStamp, UniqueKeyStamp};
        use Symfony\Component\Messenger\Stamp\{DelayStamp, TransportMessageIdStamp, TransportNamesStamp};
        $shop = $container->get('shop');
        $db = $shop->db;
        $kinds = fn ($envelope) => array_keys(array_filter([
            'id' => $envelope->last(TransportMessageIdStamp::class),
            'duplicate' => $envelope->last(DuplicateStamp::class),
            'outbox ' . $envelope->last(OutboxStamp::class)?->connection => $envelope->last(OutboxStamp::class),
        ]));
        PHP;

    protected static Project $project;
    private static Server $server;

    protected array $env = [];

    public static function setUpBeforeClass(): void
    {
        self::$project = Project::installed('outbox');
        self::$project->run('pogod php bin/console pogod:outbox --setup');

        self::$server = new Server(self::$project);
        $remote = RemoteWorkers::prepare(self::$project, [self::$server]);
        self::$server->start()->connect();
        $remote->start();
    }

    public static function tearDownAfterClass(): void
    {
        self::$project->close();
    }

    protected function setUp(): void
    {
        array_map(pogo_queue_clear(...), ['held', 'small', 'failed']);
        $this->use(Databases::create('sqlite'));
    }

    protected function use(array $database): void
    {
        $this->env['DATABASE_DEFAULT'] = json_encode($database);
    }

    protected function evaluate(string $code, string $php = 'pogod php'): mixed
    {
        return self::$project->evaluate(self::PRELUDE . $code, $this->env, $php);
    }

    protected function jobs(string $state, string $queue = 'held'): array
    {
        return json_decode(pogo_queue_list($queue, $state, 1000), true)['jobs'] ?? [];
    }

    /** @return list<string> the names of the parcels */
    protected function pushed(): array
    {
        return preg_filter('/.*name\W+s:\d+\W+(\w+).*/su', '$1', array_column($this->jobs('ready'), 'payload'));
    }
}
