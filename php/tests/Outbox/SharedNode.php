<?php

declare(strict_types=1);

namespace Pogod\Tests\Outbox;

use Pogod\Tests\Directory;
use Pogod\Tests\Server;

/** One node without an application for all tests of a class. Each test has a queue of its own. */
trait SharedNode
{
    private static Directory $directory;
    private static Server $node;

    private string $queue;

    public static function setUpBeforeClass(): void
    {
        self::$directory = new Directory();
        self::$directory->write('pogod.toml', <<<'TOML'
            [queue]
            auto_create = true
            [queue.small]
            max_payload_bytes = 100
            [queue.narrow]
            max_bytes = 10
            max_payload_bytes = 10
            TOML);
        self::$node = (new Server(self::$directory))->start()->connect();
    }

    public static function tearDownAfterClass(): void
    {
        self::$directory->close();
    }

    protected function setUp(): void
    {
        $this->queue = uniqid('q');
    }

    /** @return list<string> of the jobs that are ready, the next first */
    private function payloads(?string $queue = null): array
    {
        $payloads = [];
        for ($cursor = null; $cursor !== ''; $cursor = $page['cursor'] ?? '') {
            $page = json_decode(pogo_queue_list($queue ?? $this->queue, 'ready', 1000, $cursor ?? ''), true);
            array_push($payloads, ...array_column($page['jobs'] ?? [], 'payload'));
        }

        return $payloads;
    }
}
