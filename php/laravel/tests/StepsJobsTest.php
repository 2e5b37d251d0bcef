<?php

declare(strict_types=1);

namespace Pogod\Laravel\Tests;

use App\Journey;
use App\Ledger;
use App\Operator;
use App\Step;
use App\UniqueJourney;
use App\UniqueStep;
use Illuminate\Bus\UniqueLock;
use Illuminate\Database\Events\QueryExecuted;
use Illuminate\Database\Events\TransactionCommitted;
use Illuminate\Log\Events\MessageLogged;
use Illuminate\Support\Facades\Bus;
use Illuminate\Support\Facades\DB;
use Illuminate\Support\Facades\Event;
use Illuminate\Support\Facades\Queue;
use PHPUnit\Framework\Attributes\Group;
use PHPUnit\Framework\Attributes\TestWith;
use Pogod\Laravel\Tests\Support\StepsTestCase;
use Pogod\Laravel\Tests\Support\Workers;

/** The locks, batches and chains of a step's jobs, wherever its process dies. */
#[Group(Workers::ANY)]
final class StepsJobsTest extends StepsTestCase
{
    /** A step adds two jobs to a batch, of which the node drops one. Each write, commit and log line kills once. */
    #[TestWith([false])]
    #[TestWith([true])]
    public function testABatchCountsExactlyAfterAKillAnywhere(bool $throwsFirst): void
    {
        $this->serve(workers: 0);
        dispatch(new Journey(key: 1))->onQueue('parts');

        for ($at = 1; $at === 1 || Ledger::of('killed at ' . ($at - 1)); $at++) {
            $id = Bus::batch([new Step('first')])->onQueue('parts')->allowFailures()->dispatch()->id;
            dispatch(new Journey(static function (Journey $job) use ($id, $at, $throwsFirst): void {
                $left = $job->attempts() === 1 ? $at : -1;
                $events = [QueryExecuted::class, TransactionCommitted::class, MessageLogged::class];
                Event::listen($events, static function (object $event) use (&$left, $at): void {
                    if (!str_starts_with($event->sql ?? '', 'select') && --$left === 0) {
                        Ledger::add("killed at $at", 'yes');
                        posix_kill(getmypid(), 9);
                    }
                });

                $job->step('more', static function () use ($job, $id, $throwsFirst): void {
                    Bus::findBatch($id)->add([new Step('added'), new Journey(key: 1)]);
                    throw_if($throwsFirst && $job->attempts() === 1);
                });
            }, tries: 2));
            $this->workInAnotherProcess();
            $this->work(Queue::size());

            $batch = Bus::findBatch($id);
            $this->assertSame([3, 3, 1], [$batch->totalJobs, $batch->pendingJobs, $batch->failedJobs], "kill $at");
            $this->assertSame([$at, 1 + 2 * $at], [DB::table('job_batches')->count(), Queue::size('parts')]);
        }
        $this->assertGreaterThan(8, $at);
    }

    public function testAChainIsToldOfItsDroppedJobAfterAKill(): void
    {
        $this->serve(workers: 0);
        dispatch(new Journey(key: 1))->delay(3600);
        dispatch(new Journey(static fn (Journey $job) => $job->step('chain', static function (): void {
            Bus::chain([new Journey(key: 1), new Step('rest')])
                ->catch(static fn () => Ledger::add('chain', 'caught'))->dispatch();
            Event::listen(MessageLogged::class, static fn () => posix_kill(getmypid(), 9));
        }), tries: 2));

        $this->workInAnotherProcess();
        $this->assertSame([], Ledger::all());
        $this->work();

        $this->assertSame(['chain' => ['caught']], Ledger::all());
    }

    public function testARetryThatReachesNoStepLeavesNoBatchAndNoLock(): void
    {
        $this->serve(workers: 0);
        dispatch(new Journey(static fn (Journey $job) => Journey::isFirst() && $job->step('fan', static function () {
            Bus::batch([new Step('never')])->dispatch();
            dispatch(new UniqueStep('never'));
            posix_kill(getmypid(), 9);
        }), tries: 2));

        $this->workInAnotherProcess();
        $this->work();

        $this->assertSame([0, 0], [Queue::size(), DB::table('job_batches')->count()]);
        $this->assertTrue(app(UniqueLock::class)->acquire(new UniqueStep('free')));
    }

    #[TestWith([true])]
    #[TestWith([false])]
    public function testAFailedStepEndsABatchOnceAndOutsideAnyTransaction(bool $hasEnded): void
    {
        $this->serve(workers: 0);
        $id = Bus::batch([new Step('first')])->onQueue('parts')
            ->then(static fn () => Ledger::add('then', (string) DB::transactionLevel()))->dispatch()->id;
        $hasEnded && Queue::pop('parts')->fire();

        dispatch(new Journey(static fn (Journey $job) => $job->step('more', static function () use ($id): void {
            Bus::findBatch($id)->add([new Step('added'), new Step('added')]);
            Queue::pop('parts')?->fire();

            throw new \RuntimeException();
        }), tries: 3));
        $this->work(3);

        $batch = Bus::findBatch($id);
        $this->assertSame([['0'], 0, true], [Ledger::of('then'), $batch->pendingJobs, $batch->finished()]);
        $this->assertSame(1, DB::table('job_batches')->count());
    }

    public function testABatchWhoseFailedJobsWereRetriedFinishes(): void
    {
        $this->serve(workers: 0);
        $id = Bus::batch([new Step('a'), new Step('b'), new Step('c')])->onQueue('parts')->allowFailures()
            ->dispatch()->id;
        foreach ([Queue::pop('parts'), Queue::pop('parts')] as $retried) {
            Bus::findBatch($id)->recordFailedJob($retried->uuid(), new \Exception());
            $retried->fire();
        }

        dispatch(new Journey(static fn (Journey $job) => $job->step('more', static function () use ($id): void {
            Bus::findBatch($id)->add([new Step('added'), new Step('added')]);
            throw_if(Journey::isFirst());
        }), tries: 2));
        $this->work(2);

        $this->assertSame([3, 3], [Bus::findBatch($id)->pendingJobs, Queue::size('parts')]);
    }

    public function testAUniqueJobOfAnotherDriverKeepsItsLock(): void
    {
        $this->serve(workers: 0);
        config(['queue.connections.nowhere' => ['driver' => 'null']]);
        dispatch(new Journey(static fn (Journey $job) => $job->step('child', static function (): void {
            dispatch(new UniqueStep('child'))->onConnection('nowhere');

            throw new \RuntimeException();
        })));

        $this->work();

        $this->assertFalse(app(UniqueLock::class)->acquire(new UniqueStep('twin')));
    }

    #[TestWith([true, 'page'])]
    #[TestWith([false, 'child'])]
    public function testAPageBesideAStepHasOneUniqueJob(bool $throws, string $runs): void
    {
        $this->serve(workers: 0);
        $this->project->write('page.php', '<?php require "vendor/autoload.php"; $app = require "bootstrap/app.php";'
            . '$app->make(Illuminate\Contracts\Console\Kernel::class)->bootstrap();'
            . 'dispatch(new App\UniqueStep("page"))->onQueue("children");');
        app()->instance('page', fn () => $this->server->run(Workers::php() . ' page.php'));
        dispatch(new Journey(static fn (Journey $job) => $job->step('child', static function () use ($throws): void {
            dispatch(new UniqueStep('child'))->onQueue('children');
            app('page')();
            throw_if($throws);
        })));

        $this->work();
        while ($job = Queue::pop('children')) {
            $job->fire();
        }

        $this->assertSame([$runs], array_values(array_intersect(['page', 'child'], array_keys(Ledger::all()))));
    }

    public function testAJobThatIsCancelledInAStepLeavesNoBatch(): void
    {
        $this->serve(workers: 0);
        dispatch(new Journey(static fn (Journey $job) => $job->step('fan out', static function () use ($job): void {
            Bus::batch([new Step('never')])->dispatch();
            Ledger::add('cancelled', (string) Workers::client()->delete('default', $job->job->getJobId()));
        })));

        $this->work();

        $this->assertSame([['1'], []], [Ledger::of('cancelled'), $this->jobs('ready')]);
        if (Workers::areRemote()) {
            $this->assertSame([], $this->jobs('reserved'));
        }
        $this->assertSame(0, DB::table('job_batches')->count());
    }

    public function testAKillBetweenALockAndItsPushLosesNoJob(): void
    {
        $this->serve(workers: 0);
        dispatch(new Journey(static fn (Journey $job) => $job->step('child', static function (): void {
            if (Journey::isFirst() && app(UniqueLock::class)->acquire(new UniqueStep('child'))) {
                posix_kill(getmypid(), 9);
            }
            dispatch(new UniqueStep('child'))->onQueue('children');
        }), tries: 2));

        $this->workInAnotherProcess();
        $this->work();

        $this->assertSame(1, Queue::size('children'));
    }

    public function testAUniqueJobGoesOnInItsSuccessor(): void
    {
        $this->serve(workers: 0);
        foreach ([7, null] as $key) {
            $next = static fn () => dispatch(new UniqueJourney(key: $key, uniqueId: $key));
            dispatch(new UniqueJourney(static fn (Journey $job) => $job->step('on', $next), key: $key, uniqueId: $key));
        }

        $this->work(2);

        $this->assertSame(['App\UniqueJourney:7'], array_column($this->jobs('ready'), 'unique_key'));
        $this->assertSame(1, substr_count($this->log(), 'needs a signalKey() to dispatch its successor'));
    }

    private function workInAnotherProcess(): void
    {
        $this->server->run(Workers::php() . ' artisan queue:work --once || true');
        Operator::freeJobsOfDeadWorkers($this->project->dir);
        $this->project->await('its job has ended or is back', fn () => $this->jobs('reserved') === []);
    }
}
