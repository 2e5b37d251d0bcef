<?php

declare(strict_types=1);

namespace Pogod\Laravel\Tests;

use App\Traveller;
use Illuminate\Redis\Connections\PhpRedisConnection;
use Illuminate\Support\Facades\Queue;
use Illuminate\Support\Facades\Redis;
use Pogod\Check\Backlog;
use Pogod\Laravel\Move\RedisQueues;
use Pogod\Laravel\Move\RedisServer;
use Pogod\Laravel\Node;
use Pogod\Laravel\Tests\Support\MoveTestCase;
use Pogod\Move\QueuePause;
use Pogod\Move\Token;
use Pogod\Tests\Server;
use RedisException;

/** A Redis with one address that checks hash slots. It needs two seconds to start, so one test has all parts. */
final class MoveSlotsTest extends MoveTestCase
{
    public function testQueuesMoveIfTheirKeysHaveATag(): void
    {
        $this->redisOptions = '--cluster-enabled yes --port 24300 --cluster-port 24301 --bind ' . Server::newHost();
        $this->serveBeside('redis');
        Redis::executeRaw(['cluster', 'addslots', ...range(0, 16383)]);
        $isUp = fn (): bool => str_contains(Redis::executeRaw(['cluster', 'info']), 'state:ok');
        $this->project->await('Redis serves its slots', $isUp);

        $this->assertMovesBothWays('{mail}');
        $this->assertQueueWithoutTagStays();
        $this->assertFindsQueuesBehindAProxyWithoutScan();

        $this->configure('database', 'redis.options.prefix', '{shop}');
        $this->project->boot();
        $this->assertMovesBothWays('default');
        $this->assertFinishesMovesOfEarlierVersions();

        $this->assertClusterIsRefused();
    }

    private function assertMovesBothWays(string $queue): void
    {
        $old = Queue::connection('old');
        $old->pushOn($queue, new Traveller('ready'));
        $old->laterOn($queue, 1000, new Traveller('delayed'));

        [$status, $said] = $this->moveHere('old pogod');
        $this->assertSame([0, 0, 2], [$status, $old->size($queue), Queue::size($queue)], $said);

        [$status, $said] = $this->moveHere('pogod old');
        $this->assertSame([0, 2, 0], [$status, $old->clear($queue), Queue::size($queue)], $said);
    }

    private function assertQueueWithoutTagStays(): void
    {
        Queue::pushOn('plain', new Traveller('stays'));
        Queue::pushOn('{mail}', new Traveller('moves'));
        Redis::zadd('queues:plain:delayed', time() + 1000, '{}');

        foreach (['old pogod --dry-run', 'old pogod', 'pogod old --dry-run', 'pogod old'] as $arguments) {
            [$status, $said] = $this->moveHere($arguments);
            $this->assertSame(1, $status);
            $this->assertStringContainsString('1 of plain stay: this Redis checks hash slots', $said);
            $this->assertDoesNotMatchRegularExpression('/again|repeat/i', $said);
        }

        $this->assertSame([false, 1], [Node::status('plain')[0]['paused'], Queue::clear('plain')]);
        $this->assertSame(1, Queue::connection('old')->size('{mail}'));
        $this->assertSame(1, Backlog::count(new RedisQueues('old'), 'plain'));
    }

    private function assertFindsQueuesBehindAProxyWithoutScan(): void
    {
        $proxy = new class (Redis::connection()->client()) extends PhpRedisConnection {
            public function executeRaw(array $parameters): never
            {
                throw new RedisException("ERR unknown command 'SCAN'");
            }
        };
        $server = new RedisServer('default', 'any');
        (fn () => $this->redis = $proxy)->call($server);

        $this->assertSame(['delayed'], $server->keysBehind('queues:plain:'));
    }

    /** The keys and the place are spelled as those versions store them. */
    private function assertFinishesMovesOfEarlierVersions(): void
    {
        $id = Queue::pushOn('out', new Traveller('written'));
        $payload = $this->jobs('ready', 'out')[0]['payload'];
        $socket = storage_path('redis.sock');
        (new QueuePause(Node::gateway(), 'out'))->begin("out in Redis at $socket:0, under {shop}queues:");
        Redis::rpush('queues:out', $payload);
        Redis::set('pogod-move:out:receipt', json_encode(['jobs' => 1, 'delete' => [['out', $id]]]));
        Redis::rpush('pogod-move:in:chunk', Token::create('in', 9999)->text, 0, $payload);
        Redis::rpush('pogod-move:in:aside', 0, $payload);

        [$status, $said] = $this->moveHere('old pogod');
        $this->assertSame([0, 1, 2], [$status, Queue::size('out'), Queue::size('in')], $said);
        $this->assertSame([false, []], [Node::status('out')[0]['paused'], Redis::keys('pogod-move:*')]);
    }

    private function assertClusterIsRefused(): void
    {
        config(['database.redis.clusters.many' => [], 'queue.connections.old.connection' => 'many']);

        $refusal = [1, "pogod:move does not support Redis Cluster. Let the jobs run where they are.\n"];
        $this->assertSame($refusal, $this->moveHere('old pogod'));
    }
}
