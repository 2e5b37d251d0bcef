<?php

declare(strict_types=1);

namespace Pogod\Laravel\Tests;

use App\Journey;
use App\Ledger;
use App\Step;
use Illuminate\Notifications\AnonymousNotifiable;
use Illuminate\Notifications\Notification;
use Illuminate\Notifications\SendQueuedNotifications;
use Illuminate\Queue\Events\JobQueued;
use Illuminate\Queue\Middleware\ThrottlesExceptions;
use Illuminate\Queue\Middleware\WithoutOverlapping;
use Illuminate\Support\Facades\Bus;
use Illuminate\Support\Facades\Cache;
use Illuminate\Support\Facades\DB;
use Illuminate\Support\Facades\Event;
use Illuminate\Support\Facades\Queue;
use LogicException;
use PHPUnit\Framework\Attributes\Group;
use PHPUnit\Framework\Attributes\TestWith;
use Pogod\Laravel\HasSteps;
use Pogod\Laravel\Pogod;
use Pogod\Laravel\Settings\OutboxSettings;
use Pogod\Laravel\Steps;
use Pogod\Laravel\Tests\Support\Databases;
use Pogod\Laravel\Tests\Support\Project;
use Pogod\Laravel\Tests\Support\StepsTestCase;
use Pogod\Laravel\Tests\Support\Workers;
use Pogod\Steps\NotFinished;
use RuntimeException;
use stdClass;

/** What becomes of a job's other work when the job fails, goes on in another, or is dropped. */
#[Group(Workers::ANY)]
final class StepsEndsTest extends StepsTestCase
{
    #[TestWith(['throw'])]
    #[TestWith(['fail'])]
    #[TestWith(['crash'])]
    #[TestWith(['sync'])]
    public function testFailedGetsTheKeptResultsAndRunsNoStep(string $end): void
    {
        $this->serve(workers: $end === 'sync' ? 0 : 1);
        $job = new Journey(static function (Journey $job) use ($end): void {
            $job->step('charge', static fn () => 'ch_1');
            $job->step('ship', static fn () => match ($end) {
                'fail' => $job->fail(),
                'crash' => posix_kill(getmypid(), 9),
                default => throw new RuntimeException('no van'),
            });
        }, tries: 1);
        $job->whenFailed(static function (Journey $job): void {
            $charge = $job->step('charge', static fn () => 'ch_2');
            try {
                $job->note('ship');
            } catch (NotFinished) {
                Ledger::add('undone', json_encode([$charge, $job->finishedSteps()]));
            }
        });

        rescue(fn () => Queue::connection($end === 'sync' ? 'sync' : 'pogod')->push($job), report: false);

        $undone = $this->project->await('failed() has run', fn () => Ledger::of('undone'));
        $this->assertSame([['["ch_1",{"charge":"ch_1"}]'], []], [$undone, Ledger::of('steps')]);
    }

    public function testAResultThatCanNeverBeKeptFailsTheJobAtOnce(): void
    {
        $this->serve(workers: 0);
        foreach (['large', 'no JSON', 'large child', 'wrong option'] as $fault) {
            dispatch(new Journey(static fn (Journey $job) => $job->step('mail', static fn () => match ($fault) {
                'large' => str_repeat('x', 1 << 20),
                'no JSON' => NAN,
                'large child' => Workers::client()->push('default', str_repeat('x', 15 << 20)),
                'wrong option' => Workers::client()->push('default', '', ['dealy' => 1]),
            }), tries: 5))->through([new ThrottlesExceptions(9)]);
        }
        foreach ([true, false] as $sleeps) {
            dispatch(new Journey(static function (Journey $job) use ($sleeps): void {
                rescue(static fn () => $job->step('mail', static fn () => NAN), report: false);
                $sleeps ? $job->sleep('nap', 0) : throw new RuntimeException('another');
            }, tries: 5));
        }

        $this->work(6);

        $this->assertSame([0, 6], [Queue::size(), count(Ledger::of('failed'))]);
        $this->assertSame(array_fill(0, 6, 1), array_column($this->jobs('failed'), 'attempts'));
    }

    public function testASuccessorTakesTheKeyFromARowFailedAndAChain(): void
    {
        $this->serveWithOutbox();
        $next = static fn (int $key) => Queue::push(new Journey(key: $key));
        $bill = static fn () => DB::transaction(static fn () => $next(1));
        dispatch(new Journey(static fn (Journey $job) => $job->step('bill', $bill), key: 1));
        $failing = new Journey(static fn (Journey $job) => $job->fail(), key: 2);
        dispatch($failing->whenFailed(static fn () => $next(2)));
        Bus::chain([new Journey(key: 3), new Journey(key: 3)])->dispatch();
        dispatch(new Journey(static fn () => $next(4), key: 4));

        $this->work(4);

        $keys = array_column($this->jobs('ready'), 'unique_key');
        $this->assertSame(['App\Journey:1', 'App\Journey:2', 'App\Journey:3'], $keys);
        $this->assertMatchesRegularExpression('/^.*dropped .* as a duplicate: .*Journey:4"\s*$/', $this->log());
    }

    public function testNoChainOrBatchWaitsForAJobThatWasDropped(): void
    {
        $this->serveWithOutbox();
        dispatch(new Journey(key: 1))->delay(3600);
        $chain = static fn () => Bus::chain([new Journey(key: 1), new Step('rest')])
            ->catch(static fn () => Ledger::add('chain', 'caught'))->dispatch();
        $batch = static fn () => Bus::batch([...array_fill(0, 20, new Step('other')), new Journey(key: 1)])
            ->finally(static fn ($batch) => Ledger::add('batch', "$batch->failedJobs failed"))->dispatch()->id;

        $this->assertStringContainsString('the rest of its chain', $this->thrownBy($chain)->getMessage());
        Pogod::together($chain);
        DB::transaction(static fn () => [$chain(), $batch()]);
        dispatch(new Journey(static fn (Journey $job) => $job->step('both', static fn () => [$chain(), $batch()])));
        $this->work(41);

        $this->assertSame([3, ['1 failed', '1 failed']], [count(Ledger::of('chain')), Ledger::of('batch')]);
    }

    public function testARepeatedPushDoesNotFailItsBatch(): void
    {
        $this->serve(workers: 0);
        $batch = Bus::batch([new Step('only')])->dispatch();
        $payload = $this->jobs('ready')[0]['payload'];
        $options = ['unique_key' => 'u', 'idempotency_key' => 'i'];

        Queue::pushRaw($payload, 'other', $options);
        Pogod::together(static fn () => (new \Pogod\Client())->push('other', $payload, $options));

        $this->assertSame([0, 1], [$batch->fresh()->failedJobs, substr_count($this->log(), 'as a duplicate')]);
    }

    #[TestWith(['throw'])]
    #[TestWith(['crash'])]
    public function testTheBatchesOfAStepThatRunsAgainFinish(string $end): void
    {
        $this->serve(workers: 1);
        Bus::batch([new Journey(static fn (Journey $job) => $job->step('more', static function () use ($job, $end) {
            $job->batch()->add([new Step('added'), [new Step('added'), new Step('added')]]);
            Bus::batch([new Step('own')])->dispatch();
            if (Journey::isFirst()) {
                $end === 'crash' ? posix_kill(getmypid(), 9) : throw new RuntimeException('once');
            }
        }), tries: 2)])->dispatch();

        $this->awaitEmptyQueues();

        $this->assertSame([4 => 0, 1 => 0], DB::table('job_batches')->pluck('pending_jobs', 'total_jobs')->all());
        $this->assertSame([2, 3], [DB::table('job_batches')->count(), count(Ledger::of('added'))]);
    }

    public function testDontReleaseDropsNoJobThatIsHalfDone(): void
    {
        $this->serve(workers: 0);
        $alone = (new WithoutOverlapping('k'))->dontRelease();
        $job = (new Journey(static fn (Journey $job) => $job->sleep('nap', 0), tries: 3))->through([$alone]);
        $id = Queue::push($job);
        $this->work();

        Cache::lock($alone->getLockKey($job))->get();
        Queue::push($job);
        $this->work(2);

        $this->assertSame([$id], array_column([...$this->jobs('delayed'), ...$this->jobs('ready')], 'id'));
    }

    public function testAChainAndABatchOutliveATransactionThatIsLeftOpen(): void
    {
        $this->serveWithOutbox();
        $batch = Bus::batch([[new Journey(static fn () => DB::beginTransaction()), new Step('next')]])->dispatch();

        $this->work(2);

        $this->assertSame([true, 0], [$batch->fresh()->finished(), DB::transactionLevel()]);
    }

    public function testAChainThatIsContinuedTwiceGoesOnOnce(): void
    {
        $this->serve(workers: 0);
        $batch = Bus::batch([[new Step('a', tries: 2), (new Journey(key: 1))->delay(3600), new Step('c')]])->dispatch();
        Event::listen(JobQueued::class, fn () => throw_if(Journey::isFirst(), 'as if the answer were lost'));

        $this->work(2);

        $this->assertSame([0, 1, []], [$batch->fresh()->failedJobs, Queue::size(), $this->jobs('failed')]);
    }

    public function testFailWithinATransactionOutlivesItsRollback(): void
    {
        $this->serveWithOutbox();
        $batch = Bus::batch([new Journey(static function (Journey $job): void {
            DB::beginTransaction();
            $job->fail();
            DB::rollBack();
        })])->dispatch();

        $this->work();

        $this->assertSame([1, 1], [$batch->fresh()->failedJobs, Queue::size('mourners')]);
        $this->assertCount(1, $this->jobs('failed'));
    }

    public function testFailWithinATransactionTakesEffectAtItsCommit(): void
    {
        $this->serve(workers: 0);
        dispatch(new Journey(static function (Journey $job): void {
            DB::transaction(static fn () => $job->fail());
            Ledger::add('failed', Queue::reservedSize() . ' reserved');
        }));

        $this->work();

        $this->assertSame(['nothing', '0 reserved'], Ledger::of('failed'));
    }

    public function testABatchEndsThatWaitsOnlyForTheJobsOfAFailedStep(): void
    {
        $this->serve(workers: 0);
        $id = Bus::batch([new Step('real')])->onQueue('other')->dispatch()->id;
        dispatch(new Journey(static fn (Journey $job) => $job->step('more', static function () use ($id): void {
            Bus::findBatch($id)->add([new Step('never'), new Step('never')]);
            Queue::pop('other')->fire();

            throw new RuntimeException('for good');
        })));

        $this->work();

        $this->assertSame([true, 0], [Bus::findBatch($id)->finished(), Queue::size('other')]);
    }

    public function testTheFakeNeedsNoRealDatabase(): void
    {
        $this->project = Project::installed();
        $this->project->boot();
        DB::swap(new stdClass());

        $this->assertTrue(Steps::fake()->run(new Journey(static fn (Journey $job) => $job->note('a')))->isFinished());
    }

    public function testMiddlewareFreesItsLockOutsideTheOpenTransaction(): void
    {
        $this->serve(workers: 0);
        DB::statement('create table cache_locks (key primary key, owner, expiration)');
        config(['cache.default' => 'db', 'cache.stores.db' => ['driver' => 'database', 'table' => 'cache']]);
        app()->forgetInstance('cache.store');
        dispatch(new Step('job', 'abandon'))->through([new WithoutOverlapping('k')]);

        rescue(Queue::pop()->fire(...), report: false);

        $this->assertSame([['abandon'], 0], [Ledger::of('job'), DB::table('cache_locks')->count()]);
    }

    public function testADispatchAfterAFailedCommitWaitsForNothing(): void
    {
        $this->serve(workers: 0);
        config(['database.connections.pgsql' => Databases::create('pgsql'), 'database.default' => 'pgsql']);
        DB::statement('create table seats (n int unique deferrable initially deferred)');
        $this->thrownBy(fn () => DB::transaction(fn () => DB::table('seats')->insert([['n' => 1], ['n' => 1]])));

        dispatch(new Step('alert'))->afterCommit();

        $this->assertSame(1, Queue::size());
    }

    public function testADelayCountsFromTheDispatch(): void
    {
        $this->serve(workers: 0);
        $slowly = static function (): void {
            Queue::later(3600, new Step('early'));
            usleep(300_000);
            Queue::later(3600, new Step('late'));
        };
        Pogod::together($slowly);
        dispatch(new Journey(static fn (Journey $job) => $job->step('remind', $slowly)));
        $this->work();

        $due = array_map(fn (array $job) => (float) date_create($job['due_at'])->format('U.u'), $this->jobs('delayed'));
        $this->assertGreaterThan(0.29, min($due[1] - $due[0], $due[3] - $due[2]));
    }

    public function testANotificationRunsNoStep(): void
    {
        $this->serve(workers: 0);
        dispatch(new SendQueuedNotifications(new AnonymousNotifiable(), new SteppedNotification()));

        $this->work();

        $this->assertStringContainsString('only a job or a listener', $this->jobs('failed')[0]['reason']);
    }

    public function testStepsRunUnderRefreshDatabase(): void
    {
        $this->serve(workers: 0);
        $test = new class (app()) {
            use \Illuminate\Foundation\Testing\RefreshDatabase;

            public function __construct(private object $app)
            {
            }

            public function beforeApplicationDestroyed(): void
            {
            }
        };
        $test->beginDatabaseTransaction();
        $inside = new Journey(static fn (Journey $job) => DB::transaction(static fn () => $job->note('inside')));
        $outside = new Journey(static fn (Journey $job) => $job->note('outside'));

        Queue::bulk([$inside, $outside]);
        $this->work(2);
        $this->assertTrue(Steps::fake()->run($outside)->isFinished());

        $this->assertInstanceOf(LogicException::class, $this->thrownBy(fn () => Steps::fake()->run($inside)));
        $this->assertSame([['outside', 'outside'], 1], [Ledger::of('steps'), DB::transactionLevel()]);
    }

    private function serveWithOutbox(array $tomlChanges = []): void
    {
        $this->serve(0, $tomlChanges);
        Databases::migrate('sqlite');
        config([OutboxSettings::SETTING => 'sqlite']);
    }
}

final class SteppedNotification extends Notification
{
    use HasSteps;

    public function via(): array
    {
        return $this->step('choose', static fn () => []);
    }
}
