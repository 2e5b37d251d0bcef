<?php

declare(strict_types=1);

namespace Pogod\Laravel\Tests;

use App\Ledger;
use App\Step;
use Illuminate\Queue\QueueManager;
use Illuminate\Support\Facades\Bus;
use Illuminate\Support\Facades\Queue;
use Pogod\Laravel\Queue\Node;
use Pogod\Laravel\Tests\Support\TestCase;

/** What only the worker scripts do. */
final class WorkerTest extends TestCase
{
    public function testApplicationStaysBootedAndClean(): void
    {
        $this->serve(workers: 1);
        Queue::bulk([new Step('first', 'litter'), new Step('second', 'litter')]);
        $this->awaitEmptyQueues();

        $this->assertSame(['["Shop","en",0,{}]', '["Shop","en",0,{}]'], Ledger::of('found'));
        $this->assertCount(1, array_unique(Ledger::of('booted')));
        $this->assertStringContainsString('left a transaction open', $this->project->read('storage/logs/laravel.log'));
    }

    public function testFailureIsNotRolledBackWithTheJobsTransaction(): void
    {
        $this->serve(workers: 1);
        $batch = Bus::batch([new Step('job', 'abandon')])->dispatch();
        $this->awaitEmptyQueues();

        $this->assertSame(1, $batch->fresh()->failedJobs);
    }

    public function testSettingsOfTheWorker(): void
    {
        $this->serve(workers: 1, tomlChanges: ['TRIES = "1"' => 'TRIES = "4", QUEUE_MEMORY = "1"']);
        Queue::bulk([new Step('job', 'throw'), new Step('first', 'litter'), new Step('second', 'litter')]);
        $this->awaitEmptyQueues();

        $this->assertSame(['throw', 'throw', 'throw', 'throw', 'RuntimeException'], Ledger::of('job'));
        $this->assertCount(2, array_unique(Ledger::of('booted')));
    }

    public function testJobIsNotHeldToTheMemoryOfPages(): void
    {
        $this->serve(workers: 1);
        dispatch(new Step('job', 'grow'));
        $this->awaitEmptyQueues();

        $this->assertSame(['grow'], Ledger::of('job'));
    }

    public function testBackoffHoldsWithAndWithoutPhp(): void
    {
        $this->serve(workers: 1);
        dispatch(new Step('throws', 'throw', tries: 3, backoff: [0, 3600]));
        dispatch(new Step('crashes', 'crash', tries: 3, backoff: [0, 3600]));
        $this->project->await('both wait', fn () => Queue::delayedSize() === 2);

        foreach ($this->jobs('delayed') as $job) {
            $this->assertSame(2, $job['attempts']);
            $this->assertGreaterThan(time() + 1800, strtotime($job['due_at']));
        }
    }

    public function testTriesCountForCrashesInMixedBulk(): void
    {
        $this->serve(workers: 1);
        Queue::bulk([new Step('job', 'crash crash crash succeed', tries: 4), new Step('other', tries: 2)]);
        $this->awaitEmptyQueues();

        $this->assertSame(['crash', 'crash', 'crash', 'succeed'], Ledger::of('job'));
    }

    public function testBrokenFailedMethodKeepsNoJobAlive(): void
    {
        $this->serve(workers: 2);
        dispatch(new Step('throws', 'throw', inFailed: 'throw'));
        dispatch(new Step('exits', 'throw', inFailed: 'exit'));
        dispatch(new Step('by notice', 'crash', tries: 1, inFailed: 'throw'));
        $this->awaitEmptyQueues();

        $this->assertCount(3, $this->jobs('failed'));
        $this->assertSame([], $this->jobs('failed', 'failures'), 'queue:retry would call failed() again');
        $this->assertSame(['crash', 'MaxAttemptsExceededException'], Ledger::of('by notice'));
    }

    public function testFailedIsCalledForJobTooLargeForItsNotice(): void
    {
        $this->serve(workers: 1, tomlChanges: ["[queue]\n" => "[queue]\nmax_payload_bytes = 4000000\n"]);
        dispatch(new Step('large', 'crash', tries: 1, ballast: str_repeat('x', 3_000_000)));
        $this->awaitEmptyQueues();

        $this->assertSame(['crash', 'MaxAttemptsExceededException'], Ledger::of('large'));
    }

    public function testDeploymentInMaintenanceModeUsesUpNoTry(): void
    {
        $this->serve(workers: 1);
        $this->artisan('down');
        dispatch(new Step('job', tries: 1));
        $this->project->await('the job is postponed', fn () => $this->jobs('completed'));

        $this->artisan('config:cache');
        $this->assertStringContainsString('pogod php reload', $this->artisan('queue:restart'));
        $this->server->run('pogod php reload');
        $this->assertSame([], Ledger::of('job'));

        $this->artisan('up');
        $this->awaitEmptyQueues();
        $this->assertSame(['succeed'], Ledger::of('job'));
    }

    public function testMaintenanceModeUsesUpNoTryInFullQueue(): void
    {
        $this->serve(workers: 1, tomlChanges: ['[[schedule]]' => "[queue.default]\nmax_messages = 1\n[[schedule]]"]);
        $this->artisan('down');
        dispatch(new Step('job'));
        $this->project->await('its copy is refused', fn () => Node::status('default')[0]['dropped_full']);

        $this->artisan('up');
        $this->awaitEmptyQueues();
        $this->assertSame(['succeed'], Ledger::of('job'));
    }

    public function testLaravelsPauses(): void
    {
        method_exists(QueueManager::class, 'pauseFor') || $this->markTestSkipped('This Laravel pauses no queues.');
        $this->serve(workers: 1);

        Queue::pauseFor('pogod', 'default', 3600);
        dispatch(new Step('job'));
        $this->project->await('the job is postponed', fn () => $this->jobs('completed'));
        $this->artisan('queue:pause pogod:default');
        $this->assertSame([true, []], [Node::status('default')[0]['paused'], Ledger::of('job')]);

        $this->artisan('queue:resume pogod:default');
        $this->awaitEmptyQueues();
        $this->assertSame(['succeed'], Ledger::of('job'));
    }

    public function testSchedulerRunsInHostAndDefinesItsTasksAnew(): void
    {
        $this->serve(workers: 0);
        $this->runSchedule();
        $this->runSchedule();

        [$first, $second] = array_map(fn ($note) => explode(' ', $note), Ledger::of('task'));
        $this->assertNotSame('cli', $first[0]);
        $this->assertNotSame($first[1], $second[1]);
    }
}
