<?php

declare(strict_types=1);

namespace Pogod\Laravel\Tests;

use App\Ledger;
use App\Patient;
use App\Probe;
use App\Step;
use Illuminate\Contracts\Queue\Interruptible;
use Illuminate\Queue\QueueManager;
use Illuminate\Support\Facades\Bus;
use Illuminate\Support\Facades\Queue;
use PHPUnit\Framework\Attributes\Group;
use PHPUnit\Framework\Attributes\TestWith;
use Pogod\Laravel\Node;
use Pogod\Laravel\Tests\Support\Project;
use Pogod\Laravel\Tests\Support\TestCase;
use Pogod\Laravel\Tests\Support\Workers;

/** What the loop of a worker does. */
#[Group(Workers::ANY)]
final class WorkerTest extends TestCase
{
    private const SHORT_SLEEP = ['TRIES = "1"' => 'TRIES = "1", QUEUE_SLEEP = "0.05"'];
    private const LONG_SLEEP = ['TRIES = "1"' => 'TRIES = "1", QUEUE_SLEEP = "3600"'];
    private const FIXED_OPCACHE = [
        "[queue]\n" => "[php.ini]\n'opcache.validate_timestamps' = '0'\n'opcache.file_update_protection' = '0'\n"
            . "'opcache.file_cache' = ''\n[queue]\n",
    ];

    #[Group(Workers::ON_NODE)]
    public function testLoopRaisesItsEventsAndJobEndsTheSleep(): void
    {
        $this->serve(workers: 1, tomlChanges: self::LONG_SLEEP);
        $inAllVersions = ['Looping', 'JobPopping', 'JobPopped', 'JobProcessing', 'JobProcessed', 'WorkerStopping'];
        $events = fn () => implode(' ', array_intersect(Ledger::of('events'), $inAllVersions));

        dispatch(new Probe('listen'));
        $this->project->await('the worker is idle', fn () => str_contains($events(), 'JobPopping'));
        dispatch(new Step('job'));
        $this->awaitEmptyQueues();
        $this->server->run('pogod php reload');
        $this->project->await('the worker has stopped', fn () => str_contains($events(), 'WorkerStopping'));

        $this->assertMatchesRegularExpression(
            '/^JobProcessed( Looping JobPopping)+ JobPopped JobProcessing JobProcessed'
            . '( Looping JobPopping)* WorkerStopping$/',
            $events(),
        );
        $this->assertSame(['pogod default'], array_unique(Ledger::of('looping')));
    }

    public function testListenerOfLoopingHoldsJobsInTheirQueue(): void
    {
        $this->serve(workers: 1, tomlChanges: self::SHORT_SLEEP);
        dispatch(new Probe('hold'));
        $this->project->await('the worker loops', fn () => count(Ledger::of('held')) > 2);

        $id = Queue::push(new Step('job', tries: 1));
        $rounds = count(Ledger::of('held'));
        $this->project->await('it loops on', fn () => count(Ledger::of('held')) > $rounds + 2);
        $this->assertSame([$id], array_column($this->jobs('ready'), 'id'));

        Ledger::add('gate', 'open');
        $this->awaitEmptyQueues();
        $this->assertSame(['succeed'], Ledger::of('job'));
    }

    #[Group(Workers::ON_NODE)]
    public function testRestartBringsNewCodeWithOneReloadAndLetsJobsEnd(): void
    {
        $this->serve(workers: 3, tomlChanges: self::LONG_SLEEP + self::FIXED_OPCACHE, project: Project::installed());
        dispatch(new Probe('edition'));
        dispatch(new Step('running', 'wait', tries: 1));
        $this->project->await('both have begun', fn () => Ledger::of('edition') && Ledger::of('running'));

        $this->project->replace('app/Probe.php', 'first edition', 'second edition');
        $this->artisan('queue:restart');
        Queue::bulk([new Probe('edition'), new Probe('edition')]);
        $this->project->await('the next have run', fn () => count(Ledger::of('edition')) === 3);
        Ledger::add('gate', 'open');
        $this->awaitEmptyQueues();

        $this->assertSame(['first edition', 'second edition', 'second edition'], Ledger::of('edition'));
        $this->assertSame([['wait'], []], [Ledger::of('running'), $this->jobs('failed')]);
        $this->assertSame(1, substr_count($this->project->read('storage/logs/processes.log'), 'a new revision'));
    }

    #[Group(Workers::ON_NODE)]
    public function testRestartDisturbsNoJobOfAnotherWorker(): void
    {
        $other = "[[worker]]\nname = 'long'\nscript = 'queue-worker.php'\nqueues = ['long']\nprocesses = 1\n";
        $this->serve(workers: 1, tomlChanges: self::SHORT_SLEEP + ["[queue]\n" => "{$other}[queue]\n"]);
        Queue::pushOn('long', new Probe('select'));
        dispatch(new Step('before'));
        $this->project->await('both have begun', fn () => Ledger::of('select') && Ledger::of('before'));

        $this->artisan('queue:restart');
        Queue::pushOn('long', new Step('after'));
        $this->project->await('a new worker runs', fn () => Ledger::of('after'));
        Ledger::add('gate', 'open');

        $this->project->await('the job has ended', fn () => count(Ledger::of('select')) === 2);
        $this->assertSame(['began', 'undisturbed'], Ledger::of('select'));
    }

    #[Group(Workers::ON_NODE)]
    public function testJobThatLeavesTheCacheWithATenantReloadsNothing(): void
    {
        $this->serve(workers: 1, tomlChanges: self::SHORT_SLEEP);
        $reloads = fn () => substr_count($this->project->read('storage/logs/processes.log'), 'a new revision');
        dispatch(new Step('before'));
        $this->awaitEmptyQueues();
        $this->artisan('queue:restart');
        $this->project->await('the node reloads', $reloads);

        Queue::bulk(array_fill(0, 3, new Probe('switchCache')));
        $this->awaitEmptyQueues();
        $this->assertSame([3, 1], [count(Ledger::of('switched')), $reloads()]);
    }

    public function testWorkerThatDiesBetweenJobsUsesUpNoTry(): void
    {
        $this->serve(workers: 1, tomlChanges: self::LONG_SLEEP);
        dispatch(new Probe('hang'));
        $this->project->await('the worker is idle', fn () => Ledger::of('looping'));
        Ledger::add('outage', 'now');
        dispatch(new Step('job', tries: 1));

        $this->project->await('the worker hangs', fn () => Ledger::of('hanging') || Ledger::of('job'));
        array_map(fn (string $pid) => posix_kill((int) $pid, 9), Ledger::of('hanging'));
        $this->awaitEmptyQueues();
        $this->assertSame([['succeed'], []], [Ledger::of('job'), $this->jobs('failed')]);
    }

    #[Group(Workers::ON_NODE)]
    public function testRestartIsNotMissedByWorkerThatDiesFirst(): void
    {
        $this->serve(workers: 1, tomlChanges: self::FIXED_OPCACHE, project: Project::installed());
        Queue::bulk([new Probe('edition'), new Step('running', 'wait')]);
        $this->project->await('the job runs', fn () => Ledger::of('running'));

        $this->project->replace('app/Probe.php', 'first edition', 'second edition');
        $this->artisan('queue:restart');
        $this->server->run('pogod queue delete default ' . $this->jobs('reserved')[0]['id']);
        dispatch(new Probe('edition'));
        $this->awaitEmptyQueues();

        $this->assertSame(['first edition', 'second edition'], Ledger::of('edition'));
    }

    #[Group(Workers::ON_NODE)]
    public function testInterruptibleJobHearsOfReloadButNotOfRestart(): void
    {
        interface_exists(Interruptible::class) || $this->markTestSkipped('This Laravel interrupts no jobs.');
        $this->serve(workers: 2);
        dispatch(new Patient());
        $this->project->await('the job runs', fn () => Ledger::of('patient'));
        $this->server->run('pogod php reload');
        $this->awaitEmptyQueues();

        dispatch(new Patient());
        $this->project->await('the next runs', fn () => count(Ledger::of('patient')) === 3);
        $this->artisan('queue:restart');
        dispatch(new Step('after'));
        $this->project->await('a new worker runs', fn () => Ledger::of('after'));
        Ledger::add('gate', 'open');
        $this->awaitEmptyQueues();

        $this->assertSame(['15'], Ledger::of('signals'));
        $this->assertSame(['began', 'ended', 'began', 'ended'], Ledger::of('patient'));
    }

    public function testTimeoutFailsTheJobInItsOwnProcess(): void
    {
        $this->serve(workers: 1);
        dispatch(new Probe('listen'));
        dispatch(new Step('job', 'hang', tries: 1, timeout: 2));
        $this->project->await('the worker stops', fn () => in_array('WorkerStopping', Ledger::of('events'), true));

        $this->assertSame(['JobFailed', 'JobTimedOut', 'WorkerStopping'], array_slice(Ledger::of('events'), -3));
        $this->assertSame('TimeoutExceededException', last(Ledger::of('job')));
    }

    public function testJobThatWaitsForItsAckDoesNotTimeOut(): void
    {
        $this->serve(workers: 1);
        dispatch(new Step('job', 'wait', tries: 1, timeout: 2));
        $this->project->await('the job runs', fn () => Ledger::of('job'));

        $this->server->process->signal(SIGSTOP);
        Ledger::add('gate', 'open');
        usleep(2_500_000); // the node stands still until the job's time is over
        $this->server->process->signal(SIGCONT);

        dispatch(new Step('next'));
        $this->awaitEmptyQueues();
        $this->assertSame(['wait'], Ledger::of('job'));
        $this->assertSame([], $this->jobs('failed'));
    }

    public function testJobKnowsItsCommandAndCanEndItsWorker(): void
    {
        $this->serve(workers: 1);
        Queue::bulk([new Probe('quit'), new Probe('quit')]);
        $this->awaitEmptyQueues();

        $this->assertSame(['queue:work', 'queue:work'], Ledger::of('command'));
        $this->assertCount(2, array_unique(Ledger::of('booted')));
    }

    public function testDumpWritesText(): void
    {
        $this->serve(workers: 1);
        dispatch(new Probe('dump'));

        $log = fn () => $this->project->read('storage/logs/processes.log');
        $this->project->await('the dump is logged', fn () => str_contains($log(), 'apples'));
        $this->assertStringNotContainsString('sf-dump', $log());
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

    #[Group(Workers::ON_NODE)]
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

    #[TestWith([[]], 'by default')]
    #[TestWith([self::FAILED_TO], 'with failed_to')]
    public function testFailedIsCalledOnce(array $tomlChanges): void
    {
        $this->serve(workers: 2, tomlChanges: $tomlChanges);
        $crashing = fn (string $name): Step => new Step($name, 'crash', tries: 1);
        dispatch($crashing('alone'));
        dispatch(new Step('first'))->chain([$crashing('chained')]);
        Bus::batch([$crashing('in a batch')])->dispatch();
        Queue::bulk([$crashing('in bulk'), new Step('throws', 'throw', tries: 1), new Step('other', tries: 2)]);
        $this->awaitEmptyQueues();

        foreach (['alone', 'chained', 'in a batch', 'in bulk'] as $name) {
            $this->assertSame(['crash', 'MaxAttemptsExceededException'], Ledger::of($name), $name);
        }
        $this->assertSame(['throw', 'RuntimeException'], Ledger::of('throws'));
    }

    public function testBrokenFailedMethodKeepsNoJobAlive(): void
    {
        $this->serve(workers: 2);
        dispatch(new Step('throws', 'throw', inFailed: 'throw'));
        dispatch(new Step('exits', 'throw', inFailed: 'exit'));
        dispatch(new Step('by notice', 'crash', tries: 1, inFailed: 'throw'));
        $this->awaitEmptyQueues();

        $this->assertCount(3, $this->jobs('failed'), 'queue:retry of a failed notice would call failed() again');
        $this->assertSame(['crash', 'MaxAttemptsExceededException'], Ledger::of('by notice'));
    }

    public function testFailedIsCalledForJobTooLargeForItsNotice(): void
    {
        $this->serve(workers: 1, tomlChanges: ['max_payload_bytes = 1048576' => 'max_payload_bytes = 4000000']);
        dispatch(new Step('large', 'crash', tries: 1, ballast: str_repeat('x', 3_000_000)));
        $this->awaitEmptyQueues();

        $this->assertSame(['crash', 'MaxAttemptsExceededException'], Ledger::of('large'));
    }

    public function testDeploymentInMaintenanceModeUsesUpNoTry(): void
    {
        $this->serve(workers: 1, tomlChanges: self::SHORT_SLEEP);
        $this->artisan('down');
        $id = Queue::push(new Step('job', tries: 1));

        $this->artisan('config:cache');
        $this->artisan('queue:restart');
        $this->server->run('pogod php reload');
        $this->assertSame([], Ledger::of('job'));

        $this->artisan('up');
        $this->awaitEmptyQueues();
        $this->assertSame(['succeed'], Ledger::of('job'));
        $this->assertSame([$id], array_column($this->jobs('completed'), 'id'));
    }

    public function testJobThatWakesWorkerInMaintenanceModeGoesBack(): void
    {
        $this->serve(workers: 1, tomlChanges: self::LONG_SLEEP);
        dispatch(new Probe('listen'));
        $this->project->await('the worker is idle', fn () => in_array('JobPopping', Ledger::of('events'), true));

        $this->artisan('down');
        $id = Queue::push(new Step('job', tries: 1));
        $wasOffered = fn () => Node::status('default')[0]['reserved_total'] > 1;
        $ready = $this->project->await('the job is back', fn () => $wasOffered() ? $this->jobs('ready') : null);

        $this->assertSame([$id, 0, []], [$ready[0]['id'], $ready[0]['attempts'], Ledger::of('job')]);
    }

    public function testLaravelsPauses(): void
    {
        method_exists(QueueManager::class, 'pauseFor') || $this->markTestSkipped('This Laravel pauses no queues.');
        $this->serve(workers: 1);

        Queue::pauseFor('pogod', 'default', 3600);
        $id = Queue::push(new Step('job'));
        $this->assertSame('pause', Node::status('default')[0]['waits_for']);
        $this->artisan('queue:pause pogod:default');
        $this->assertSame([true, []], [Node::status('default')[0]['paused'], Ledger::of('job')]);

        $this->artisan('queue:resume pogod:default');
        $this->awaitEmptyQueues();
        $this->assertSame([['succeed'], [$id]], [Ledger::of('job'), array_column($this->jobs('completed'), 'id')]);
    }

    #[Group(Workers::ON_NODE)]
    public function testQueueThatOnlyLaravelHasPausedIsHeld(): void
    {
        method_exists(QueueManager::class, 'isPaused') || $this->markTestSkipped('This Laravel pauses no queues.');
        $this->serve(workers: 1, tomlChanges: self::SHORT_SLEEP + ['["default"]' => '["default", "other"]']);

        // Not pauseAll(): a worker whose queues are all paused asks for no job, and so holds nothing.
        cache()->forever($mark = 'illuminate:queue:paused:pogod:default', true);
        $ids = [Queue::push(new Step('job', tries: 1)), Queue::push(new Step('job', 'delete', tries: 1))];
        $this->project->await('the queue is held', fn () => Node::status('default')[0]['waits_for'] === 'hold');

        cache()->forget($mark);
        $this->awaitEmptyQueues();
        $this->assertSame(['succeed', 'delete'], Ledger::of('job'));
        $this->assertEqualsCanonicalizing($ids, array_column($this->jobs('completed'), 'id'));
    }

    #[Group(Workers::ON_NODE)]
    public function testSchedulerRunsInHostAndDefinesItsTasksAnew(): void
    {
        $this->serve(workers: 0, project: Project::installed());
        $this->runSchedule();
        $this->runSchedule();

        [$first, $second] = array_map(fn ($note) => explode(' ', $note), Ledger::of('task'));
        $this->assertNotSame('cli', $first[0]);
        $this->assertNotSame($first[1], $second[1]);
    }
}
