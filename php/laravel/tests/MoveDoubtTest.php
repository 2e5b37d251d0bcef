<?php

declare(strict_types=1);

namespace Pogod\Laravel\Tests;

use App\Ledger;
use App\Step;
use App\Traveller;
use Error;
use Exception;
use Illuminate\Support\Carbon;
use Illuminate\Support\Facades\Artisan;
use Illuminate\Support\Facades\Bus;
use Illuminate\Support\Facades\DB;
use Illuminate\Support\Facades\Queue;
use Illuminate\Support\Facades\Redis;
use PDO;
use PHPUnit\Framework\Attributes\TestWith;
use Pogod\Laravel\Move\ConnectionPlan;
use Pogod\Laravel\Move\JobsTable;
use Pogod\Laravel\Move\RedisQueues;
use Pogod\Laravel\Node;
use Pogod\Laravel\Tests\Support\DyingStore;
use Pogod\Laravel\Tests\Support\LostAnswer;
use Pogod\Laravel\Tests\Support\MoveTestCase;
use Pogod\Move\Mover;

/** Where a move could lose, double or overlook a job without a word. */
final class MoveDoubtTest extends MoveTestCase
{
    /** Laravel connects again, and repeats the statement. */
    public function testEachAnswerOfTheDatabaseIsLostInTurn(): void
    {
        $this->serveBeside('mysql');
        $old = Queue::connection('old');
        $old->bulk(array_map(fn (int $n) => new Traveller("job $n"), range(1, 260)));

        for ($change = 0; $change < 5; $change++) {
            foreach (['old pogod' => [260, 0], 'pogod old' => [0, 260]] as $way => $sizes) {
                DB::connection('old')->getPdo()->setAttribute(PDO::ATTR_STATEMENT_CLASS, [LostAnswer::class]);
                LostAnswer::$changesBefore = $change;
                $status = Artisan::call("pogod:move $way");
                $status === 0 || $this->assertSame(0, Artisan::call("pogod:move $way"));
                $this->assertSame($sizes, [Queue::size(), $old->size()], "$way, $change");
            }
        }
    }

    #[TestWith(['redis'])]
    #[TestWith(['sqlite'])]
    public function testAJobThatIsHeldForTooLongNeedsForce(string $kind): void
    {
        $this->serveBeside($kind);
        $old = Queue::connection('old');
        $this->holdSince(0);
        $this->holdSince(100);

        [$status, $said] = $this->move('old pogod');
        $this->assertSame([1, 0], [$status, Queue::size()]);
        $this->assertMatchesRegularExpression('/default +0 +1 +1\s.*held it for too long.*--force/s', $said);

        $this->assertSame([0, 1, 1], [$this->move('old pogod --force')[0], Queue::size(), $old->size()]);
        $this->assertSame(2, Queue::pop()->attempts());
    }

    public function testTheLongestRetryAfterOfATableCounts(): void
    {
        $this->serveBeside('sqlite');
        $this->configure('queue', 'connections.slow', ['retry_after' => 1000] + config('queue.connections.old'));
        $this->holdSince(500);

        $this->assertSame([0, 0], [$this->move('old pogod --force')[0], Queue::size()]);
    }

    public function testWhatARunningJobDispatchesGoesOutToo(): void
    {
        $this->serveBeside('redis', workers: 1);
        Bus::chain([new Step('first', 'wait'), (new Traveller('second'))->onQueue('mail')])->dispatch();
        $this->project->await('it runs', fn () => Ledger::of('first'));

        $moving = $this->startArtisan('pogod:move pogod old');
        $this->project->await('it waits', fn () => str_contains($this->log(), 'still run'));
        Ledger::add('gate', 'open');

        $this->assertSame([0, 0, 1], [$moving->wait(), Queue::totalSize(), Queue::connection('old')->size('mail')]);
    }

    public function testAMoveEndsAlthoughJobsKeepComing(): void
    {
        $this->serveBeside('redis');
        $push = fn () => Queue::connection('old')->bulk(array_map(fn () => new Traveller('more'), range(1, 250)));
        $push();

        $mover = new Mover(new ConnectionPlan('old', 'pogod', new RedisQueues('old')), [], false);
        $mover->alone(fn () => $mover->drain(function () use ($push): bool {
            $push();

            return Queue::size() < 10_000 || $this->fail('It does not end.');
        }));
        $this->assertSame(250, $mover->tallies['default']->left);
    }

    public function testAWatchThatIsStoppedSaysWhatIsLeft(): void
    {
        $this->serveBeside('redis');
        $old = Queue::connection('old');
        $job = '{"job":"X@handle","attempts":0}';
        array_map(fn () => Redis::rpush('queues:default', ...array_fill(0, 1000, $job)), range(1, 100));

        $moving = $this->startArtisan('pogod:move old pogod --watch');
        $this->project->await('it moves', fn () => $old->size() < 100_000);
        $moving->signal(SIGINT);

        $this->assertSame(1, $moving->wait());
        $this->assertStringContainsString("{$old->size()} still wait in old. Repeat the move.", $this->log());
    }

    public function testOnlyTheSameMoveEndsItsPauseAndRestoresThatOfAnOperator(): void
    {
        $this->serveBeside('sqlite');
        $this->configure('queue', 'connections.other', ['table' => 'others'] + config('queue.connections.old'));
        DB::connection('old')->statement('CREATE TABLE shop_others AS SELECT * FROM shop_jobs');
        Queue::push(new Traveller('in both places'));
        $this->server->run('pogod queue pause default --for 1h');
        $mover = new Mover(new ConnectionPlan('pogod', 'old', new DyingStore(new JobsTable('old'), 3)), [], false);
        try {
            $mover->alone(fn () => $mover->pass(fn () => true));
        } catch (Error $e) {
            $this->assertSame('killed', $e->getMessage());
        }

        [$status, $said] = $this->move('other pogod');
        $this->assertSame([1, 1, 1], [$status, Queue::size(), Queue::connection('old')->size()]);
        $this->assertStringContainsString('A move of default to default in the table "shop_jobs" of ', $said);
        $this->move('other pogod --queue=mail --force');
        $this->assertNull(Node::status('default')[0]['paused_until']);

        $this->assertSame([0, 0, 1], [$this->move('pogod old')[0], Queue::size(), Queue::connection('old')->size()]);
        $this->assertContains(strtotime(Node::status('default')[0]['paused_until']) - time(), range(3000, 3601));
    }

    public function testFailedJobsThatFindNoPlaceAreListed(): void
    {
        $this->serveBeside('redis');
        $file = "{$this->project->dir}/storage/failed.json";
        $this->configure('queue', 'failed', ['driver' => 'file', 'path' => $file, 'limit' => 2]);
        Queue::bulk([new Traveller('a'), new Traveller('b'), new Traveller('c')]);
        array_map(fn () => Queue::pop()->fail(new Exception('no')), range(1, 3));

        [$status, $said] = $this->move('pogod old');
        $this->assertStringContainsString('1 of default stay: it has failed, and the file of failed jobs is', $said);
        $kept = [count(json_decode(file_get_contents($file))), Node::status('default')[0]['failed']];
        $this->assertSame([1, [2, 1]], [$status, $kept]);
    }

    public function testTwoSpellingsOfAQueueAreRefused(): void
    {
        $this->serveBeside('mysql');
        Queue::connection('old')->push(new Traveller('a'), '', 'Mail');
        Queue::connection('old')->push(new Traveller('b'), '', 'mail');

        [$status, $said] = $this->move('old pogod');
        $this->assertSame([1, 0], [$status, Queue::totalSize()]);
        $this->assertStringContainsString('in several ways', $said);
    }

    private function holdSince(int $seconds): void
    {
        Carbon::withTestNow(now()->subSeconds($seconds), function (): void {
            Queue::connection('old')->push(new Traveller('held'));
            $this->assertNotNull(Queue::connection('old')->pop());
        });
    }

    private function log(): string
    {
        return $this->project->read('storage/logs/processes.log');
    }
}
