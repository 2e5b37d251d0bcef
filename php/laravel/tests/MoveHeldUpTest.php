<?php

declare(strict_types=1);

namespace Pogod\Laravel\Tests;

use App\Traveller;
use Error;
use Exception;
use Illuminate\Database\Events\QueryExecuted;
use Illuminate\Queue\Failed\FileFailedJobProvider;
use Illuminate\Redis\Connections\PhpRedisConnection;
use Illuminate\Support\Facades\DB;
use Illuminate\Support\Facades\Queue;
use Illuminate\Support\Facades\Redis;
use PDO;
use PHPUnit\Framework\Attributes\TestWith;
use Pogod\Laravel\Move\ConnectionPlan;
use Pogod\Laravel\Move\JobsTable;
use Pogod\Laravel\Move\RedisQueues;
use Pogod\Laravel\Move\RedisScripts;
use Pogod\Laravel\Node;
use Pogod\Laravel\Tests\Support\DyingStore;
use Pogod\Laravel\Tests\Support\MoveTestCase;
use Pogod\Move\Mover;
use Pogod\Move\OtherQueue;
use RedisException;
use ReflectionProperty;

/** A move whose store is slow, or which loses its lock to a second mover. */
final class MoveHeldUpTest extends MoveTestCase
{
    /** SQLite keeps that transaction open, so its own connection still sees the receipt. */
    public function testACommitThatFailsLeavesTheJobsInPogod(): void
    {
        $this->serveBeside('sqlite');
        Queue::push(new Traveller('a'));
        config(['database.connections.old.options' => [PDO::ATTR_TIMEOUT => 0]]);
        $old = DB::reconnect('old');
        $old->unprepared('PRAGMA journal_mode = DELETE');
        $reader = app('db.factory')->make($old->getConfig());
        $old->beforeStartingTransaction(fn () => $reader->unprepared('BEGIN; SELECT * FROM shop_jobs'));

        $thrown = $this->thrownBy(fn () => $this->moveOut(new JobsTable('old')));
        $reader->unprepared('ROLLBACK');

        $this->assertStringContainsString('database is locked', $thrown->getMessage());
        $this->assertSame(1, Queue::size());
        $this->assertFinishedWith(1);
    }

    /** After a stall, Redis answers a short call of a new connection before it has read a long one of the old. */
    public function testAWriteThatComesAfterItsTimeOutDoesNothing(): void
    {
        $this->serveBeside('redis');
        Queue::push(new Traveller('a'));
        $slow = new class (Redis::connection()->client()) extends PhpRedisConnection {
            public array $late = [];

            public function eval($script, $numberOfKeys, ...$arguments): mixed
            {
                $this->late = func_get_args();

                return str_ends_with($script, RedisScripts::WRITE)
                    ? throw new RedisException('read error on connection')
                    : parent::eval(...func_get_args());
            }
        };
        $store = new RedisQueues('old');
        $server = (new ReflectionProperty($store, 'redis'))->getValue($store);
        (new ReflectionProperty($server, 'redis'))->setValue($server, $slow);

        $this->thrownBy(fn () => $this->moveOut($store));
        Redis::eval(...$slow->late);

        $this->assertSame([1, 0, false], $this->state());
        $this->assertFinishedWith(1);
    }

    public function testAMoverThatWasOvertakenWritesNothing(): void
    {
        $this->serveBeside('sqlite');
        Queue::push(new Traveller('a'));
        DB::connection('old')->beforeExecuting(function (string $sql) use (&$second): void {
            if (str_starts_with($sql, 'INSERT') && $second === null) {
                $this->letLockRunOut();
                $second = $this->move('pogod old');
            }
        });

        rescue(fn () => $this->moveOut(new JobsTable('old')), report: false);

        $this->assertSame([0, [0, 1, false]], [$second[0], $this->state()]);
    }

    #[TestWith(['default', 5])]
    #[TestWith(['mail', 3])]
    public function testAMoverThatWasOvertakenFinishesWhatTheOtherHasLeft(string $queue, int $moment): void
    {
        $this->serveBeside('sqlite');
        Queue::push(new Traveller('a'));
        Queue::later(1000, new Traveller('b'), '', $queue);
        DB::connection('old')->beforeExecuting(function (string $sql) use (&$dying, &$death, $queue, $moment): void {
            if (str_starts_with($sql, 'DELETE') && $dying === null) {
                $this->letLockRunOut();
                $dying = new DyingStore(new JobsTable('old'), $moment);
                $death = $this->thrownBy(fn () => $this->moveOut($dying, only: [$queue]));
            }
        });

        $this->moveOut(new JobsTable('old'));

        $this->assertInstanceOf(Error::class, $death);
        $found = [Queue::totalSize(), DB::connection('old')->table('jobs')->count(), Node::status($queue)[0]['paused']];
        $this->assertSame([0, 2, false], $found);
    }

    public function testAMoverThatWasOvertakenAtOneQueueFinishesTheNextToo(): void
    {
        $this->serveBeside('sqlite');
        Queue::connection('old')->push(new Traveller('a'));
        Queue::push(new Traveller('b'), '', 'mail');
        Queue::connection('old')->push(new Traveller('c'), '', 'mail');
        DB::connection('old')->beforeExecuting(function (string $sql) use (&$dying): void {
            if (str_starts_with($sql, 'DELETE') && $dying === null) {
                $this->letLockRunOut();
                $dying = new DyingStore(new JobsTable('old'), 3);
                $this->thrownBy(fn () => $this->moveOut($dying, only: ['mail']));
            }
        });

        $mover = new Mover(new ConnectionPlan('old', 'pogod', new JobsTable('old')), [], false);
        $mover->alone(fn () => $mover->pass(fn () => true));

        $this->assertSame([2, false], [Queue::size('mail'), Node::status('mail')[0]['paused']]);
    }

    public function testAMoverThatWasOvertakenDoesNotPushAChunkThatWasPutBack(): void
    {
        $this->serveBeside('sqlite', tomlChanges: ['[queue]' => "[queue]\nmax_messages = 1"]);
        Queue::push(new Traveller('fills'));
        Queue::connection('old')->push(new Traveller('a'));
        DB::listen(function (QueryExecuted $query) use (&$second): void {
            if (str_starts_with($query->sql, 'SELECT *') && $second === null) {
                $this->letLockRunOut();
                $second = $this->move('old pogod');
                Queue::pop()->delete();
            }
        });

        $mover = new Mover(new ConnectionPlan('old', 'pogod', new JobsTable('old')), [], false);
        DB::connection('old')->setEventDispatcher(app('events'));
        rescue(fn () => $mover->alone(fn () => $mover->pass(fn () => true)), report: false);

        $this->assertSame([1, [0, 1, false]], [$second[0], $this->state()]);
        $this->assertSame([0, [1, 0, false]], [$this->move('old pogod')[0], $this->state()]);
    }

    public function testTheLockLastsWhileFailedJobsGoOut(): void
    {
        $this->serveBeside('sqlite');
        Queue::bulk([new Traveller('a'), new Traveller('b'), new Traveller('c')]);
        array_map(fn () => Queue::pop()->fail(new Exception('no')), range(1, 3));
        $slow = new class (storage_path('failed.json')) extends FileFailedJobProvider {
            public array $owners = [];

            public function log($connection, $queue, $payload, $exception): void
            {
                $this->owners[] = json_decode(pogo_lock_get('pogod:move'), true)['lock']['owner'] ?? null;
                count($this->owners) === 1 && pogo_lock_refresh('pogod:move', $this->owners[0], 4.0);
                usleep([1_050_000, 3_100_000, 0][count($this->owners) - 1]);
            }
        };
        app()->instance('queue.failer', $slow);

        $this->moveOut(new JobsTable('old'));

        $this->assertCount(3, array_filter($slow->owners));
    }

    private function moveOut(OtherQueue $store, array $only = []): void
    {
        $mover = new Mover(new ConnectionPlan('pogod', 'old', $store), $only, false);
        $mover->alone(fn () => $mover->drain(fn () => true));
    }

    /** A mover looks at its lock once a second. */
    private function letLockRunOut(): void
    {
        pogo_lock_force_release('pogod:move');
        usleep(1_050_000);
    }

    /** @return array{int, int, bool} the jobs in pogod, those in the old place, and whether pogod is paused */
    private function state(): array
    {
        return [Queue::size(), Queue::connection('old')->size(), Node::status('default')[0]['paused']];
    }

    private function assertFinishedWith(int $jobs): void
    {
        $this->assertSame([0, [0, $jobs, false]], [$this->move('pogod old')[0], $this->state()]);
    }
}
